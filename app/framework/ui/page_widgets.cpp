#include "app/framework/ui/page_widgets.h"

#include <imgui.h>
#include <imgui_internal.h>
#include <imgui_stdlib.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "app/framework/text/text_analysis.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "render/scene/sentence.h"
#include "render/scene/text_layout.h"

namespace app {
namespace {

constexpr ImGuiChildFlags kPadded = ImGuiChildFlags_AlwaysUseWindowPadding | ImGuiChildFlags_NavFlattened;

void draw_pane(const std::string& id, const render::Rect& rect, ImVec2 padding, render::Color background,
               ImGuiWindowFlags flags, const std::function<void()>& contents) {
    ImGui::SetCursorPos({rect.x, rect.y});
    ImGui::PushStyleColor(ImGuiCol_ChildBg, to_u32(background));
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {std::round(padding.x), std::round(padding.y)});
    ImGui::BeginChild(id.c_str(), {std::max(1.0F, rect.width), std::max(1.0F, rect.height)}, kPadded, flags);
    ImGui::PopStyleVar();
    ImGui::PopStyleColor();
    contents();
    ImGui::EndChild();
}

render::Rect rest_of_window() {
    const float top = ImGui::GetCursorPosY();
    return {0, top, ImGui::GetWindowWidth(), ImGui::GetWindowHeight() - top};
}

// Returns the texts of the scene row by row, as one would read a table aloud.
std::string text_in_rows(const render::Scene& scene) {
    // Texts count as one row if their y differs by less than half their size, since texts of different sizes are not
    // aligned exactly.
    std::map<float, std::multimap<float, std::string_view>> rows; // by y, then by x
    for (const render::Shape& shape : scene.shapes) {
        const auto* text = std::get_if<render::Text>(&shape);
        if (text == nullptr) continue;
        const auto near = rows.lower_bound(text->at.y - text->size / 2);
        const bool has_row = near != rows.end() && near->first <= text->at.y + text->size / 2;
        const float row_y = has_row ? near->first : text->at.y;
        rows[row_y].emplace(text->at.x, text->text);
    }
    std::string all;
    for (const auto& [y, row] : rows) {
        for (const auto& [x, text] : row) {
            if (!all.empty()) all += ' ';
            all += text;
        }
        all += '.';
    }
    return all;
}

} // namespace

// --- Layouts ---

bool is_stacked(const Style& style) {
    const ImVec2 screen = ImGui::GetIO().DisplaySize;
    constexpr float kMinWidthForTwoPanes = 36; // em
    return screen.x < screen.y || screen.x < style.em * kMinWidthForTwoPanes;
}

void push_task_spacing(const Style& style) {
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing,
                        {std::round(style.em * 0.45F), std::round(style.em * (is_stacked(style) ? 0.3F : 0.5F))});
}

void draw_panes(const Style& style, const std::string& id, const Panes& panes) {
    const float em = style.em;
    render::Rect picture = rest_of_window();
    render::Rect panel = picture;
    const bool stacks = is_stacked(style);
    if (stacks || !panes.picture) {
        picture.height = std::round(panes.picture_height);
        panel = {0, picture.bottom(), panel.width, panel.height - picture.height};
    } else if (panes.left_panel_width > 0) {
        panel.width = std::round(std::min(em * panes.left_panel_width, picture.width / 2));
        picture.x = panel.width;
        picture.width -= panel.width;
    } else {
        const float min_panel_width = std::min(em * 27, picture.width / 2);
        const float max_panel_width = em * 30;
        const float usual_width = std::clamp(picture.width * 0.36F, min_panel_width, max_panel_width);
        picture.width -= std::round(panes.panel_share > 0 ? panes.panel_share * picture.width : usual_width);
        panel = {picture.width, panel.y, panel.width - picture.width, panel.height};
    }
    const bool is_compact = stacks || panel.height < em * 26;
    const ImVec2 padding = is_compact ? ImVec2{em * 0.8F, em * 0.4F} : ImVec2{em * 1.4F, em};
    const float buttons_height = ImGui::GetFrameHeight() + 2 * std::round(padding.y);
    panel.height -= buttons_height;
    const ImVec2 picture_padding{panes.left_panel_width > 0 ? padding.x : padding.x / 2, padding.y / 2};
    if (panes.picture) {
        draw_pane("###picture", picture, picture_padding, render::kNone, ImGuiWindowFlags_HorizontalScrollbar,
                  panes.picture);
    }
    draw_pane("###panel_" + id, panel, padding, style.theme.surface, 0, panes.panel);
    draw_pane("###buttons", {panel.x, panel.bottom(), panel.width, buttons_height}, padding, style.theme.surface,
              ImGuiWindowFlags_NoScrollbar | ImGuiWindowFlags_NoScrollWithMouse, panes.buttons);
}

void draw_column(const Style& style, const char* id, float width, const std::function<void()>& contents) {
    const render::Rect rect = rest_of_window();
    const float padding_x = std::max(style.em * 0.8F, (rect.width - width * style.em) / 2);
    const float padding_y = style.em * (is_stacked(style) ? 0.6F : 1.6F);
    draw_pane(id, rect, {padding_x, padding_y}, render::kNone, 0, contents);
}

void draw_side_by_side(const Style& style, float left_share, const std::function<void()>& left,
                       const std::function<void()>& right) {
    const ImVec2 corner = ImGui::GetCursorPos();
    const ImVec2 space = ImGui::GetContentRegionAvail();
    const float height = std::max(style.em * 16, space.y);
    const float split = std::round(space.x * left_share);
    const float gap = std::round(style.em);
    // The padding keeps the contents off the scrollbar, and reaches into the column's margin.
    const float padding = std::round(style.em / 2);
    draw_pane("###left", {corner.x - padding, corner.y, split + padding, height}, {padding, 0}, render::kNone, 0, left);
    draw_pane("###right", {corner.x + split + gap, corner.y, space.x - split - gap + padding, height}, {padding, 0},
              render::kNone, 0, right);
}

// --- Widgets ---

void card_pane(const Style& style, const char* id, float height, const std::function<void()>& contents) {
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float width = ImGui::GetContentRegionAvail().x;
    const render::Box frame{{0, 0, width, height}, 0.6F * style.em, style.theme.surface, {style.theme.border, 1}};
    render::paint({.shapes = {frame}}, *ImGui::GetWindowDrawList(), style.fonts, {corner.x, corner.y});
    draw_pane(id, {ImGui::GetCursorPosX(), ImGui::GetCursorPosY(), width, height}, {style.em, 0.6F * style.em},
              render::kNone, 0, contents);
}

void prose(const Style& style, std::string_view text, render::Color color, float size, float max_width) {
    if (text.empty()) return;
    const float scale = style.presenting ? std::max(size, kNormal) : size;
    const render::Paragraph paragraph =
        render::layout_sentence(text_runs(text), SymbolScope::nodes(), style.em * scale,
                                std::min(max_width, ImGui::GetContentRegionAvail().x), CatalogScope::catalog());
    draw_paragraph(style, text, paragraph, ImGui::GetCursorScreenPos(), color);
    ImGui::Dummy({1, std::ceil(paragraph.height())});
}

void title_text(const Style& style, std::string_view text) {
    const SymbolScope plain(style, 0);
    const TextStyle text_style(style, is_stacked(style) ? kTitle : render::kHugeText, render::Weight::Bold);
    text_wrapped(text, style.theme.text);
    mark_text_as(AccessibleNode::Role::Title);
}

void page_heading(const Style& style, const std::string& key) {
    title_text(style, style.text(key));
    text_wrapped(style.text(key + ".about"), style.theme.muted_text);
}

void section_heading(const Style& style, std::string_view text, std::string_view remark) {
    const SymbolScope plain(style, 0);
    const bool is_first = ImGui::GetCursorPosY() <= ImGui::GetCursorStartPos().y + ImGui::GetScrollY();
    if (!is_first)
        ImGui::SetCursorPosY(ImGui::GetCursorPosY() + std::round(style.em * (is_stacked(style) ? 0.2F : 0.9F)));
    const TextStyle text_style(style, kSmall, render::Weight::SemiBold);
    const float right = ImGui::GetCursorPosX() + ImGui::GetContentRegionAvail().x;
    text_wrapped(text, style.theme.muted_text, ImGui::GetContentRegionAvail().x - text_width(remark));
    mark_text_as(AccessibleNode::Role::Heading);
    if (remark.empty()) return;
    ImGui::SameLine();
    ImGui::SetCursorPosX(right - text_width(remark));
    text_colored(remark, style.theme.muted_text);
}

void tinted_box(const Style& style, render::Color color, const std::function<void()>& contents) {
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float width = ImGui::GetContentRegionAvail().x;
    const float padding = std::round(style.em * 0.5F);
    // The background is drawn last, when its height is known, but belongs below the contents.
    draw.ChannelsSplit(2);
    draw.ChannelsSetCurrent(1);
    ImGui::SetCursorPosY(ImGui::GetCursorPosY() + padding);
    const float inset = std::round(padding * 1.4F);
    // Dear ImGui has no indent on the right side, so the content region is narrowed directly.
    float& right = ImGui::GetCurrentWindow()->ContentRegionRect.Max.x;
    ImGui::Indent(inset);
    right -= inset;
    contents();
    right += inset;
    ImGui::Unindent(inset);
    const float bottom = ImGui::GetItemRectMax().y + padding;
    draw.ChannelsSetCurrent(0);
    draw.AddRectFilled(corner, {corner.x + width, bottom}, to_u32(render::mixed(color, style.theme.surface, 0.1F)),
                       style.em * 0.4F);
    draw.ChannelsMerge();
    ImGui::SetCursorScreenPos(corner);
    ImGui::Dummy({width, bottom - corner.y});
}

void continue_row(const Style& style, std::string_view label) {
    ImGui::SameLine();
    if (ImGui::GetContentRegionAvail().x < button_width(style, label)) ImGui::NewLine();
}

void draw_check_mark(const Style& style, ImVec2 center, CheckMark mark) {
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    const float radius = style.em * 0.5F;
    const float line_width = std::max(1.5F, style.em * 0.11F);
    if (mark == CheckMark::Open)
        draw.AddCircle(center, radius - line_width / 2, to_u32(style.theme.link), 0, line_width);
    if (mark != CheckMark::Done) return;
    draw.AddCircleFilled(center, radius, to_u32(style.theme.leader_text));
    const ImVec2 bottom{center.x - radius * 0.12F, center.y + radius * 0.36F};
    draw.AddLine({center.x - radius * 0.48F, center.y}, bottom, to_u32(style.theme.surface), line_width);
    draw.AddLine(bottom, {center.x + radius * 0.44F, center.y - radius * 0.4F}, to_u32(style.theme.surface),
                 line_width);
}

void check_mark(const Style& style, CheckMark mark) {
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    draw_check_mark(style, {corner.x + style.em / 2, corner.y + style.em * 0.72F}, mark);
    ImGui::Dummy({style.em, ImGui::GetTextLineHeight()});
    if (mark != CheckMark::None)
        accessible_text(style.text(mark == CheckMark::Done ? "spoken.done" : "spoken.open"), item_rect());
    ImGui::SameLine();
}

bool list_row(const Style& style, const ListRow& row) {
    const render::Theme& theme = style.theme;
    const float padding = std::round(style.em * 0.6F);
    const float indent = padding + (row.mark == CheckMark::None ? 0 : std::round(style.em * 1.5F));
    const float width = std::max(style.em, ImGui::GetContentRegionAvail().x - row.reserved_width);
    const float remark_width = row.remark.empty() ? 0 : text_width(row.remark) + padding;
    const float wrap_width = width - indent - padding - remark_width;
    const float text_height = wrapped_height(row.text, wrap_width);
    const float height = std::max(ImGui::GetFrameHeight(), text_height + padding);
    const ImVec2 min = ImGui::GetCursorScreenPos();
    const ImVec2 max{min.x + width, min.y + height};
    const bool is_pressed =
        ImGui::InvisibleButton(("###" + row.id).c_str(), {width, height}, ImGuiButtonFlags_EnableNav);
    if (AccessibleNode* node = accessible_item()) {
        node->name = row.text;
        node->description = row.remark == "▸" ? "" : row.remark;
        if (row.mark == CheckMark::Done) node->description.append(" ").append(style.text("spoken.done"));
        node->is_current = row.is_highlighted;
    }

    ImDrawList& draw = *ImGui::GetWindowDrawList();
    const float line_width = row.is_highlighted ? 2 : 1;
    const render::Color fill = row.is_highlighted ? render::mixed(theme.accent, theme.surface, 0.14F) : theme.surface;
    draw.AddRectFilled(min, max, to_u32(row.is_highlighted ? theme.accent : theme.border), style.em * 0.4F);
    draw.AddRectFilled({min.x + line_width, min.y + line_width}, {max.x - line_width, max.y - line_width},
                       to_u32(ImGui::IsItemHovered() ? theme.sunken : fill), style.em * 0.4F - line_width);
    const float middle = min.y + height / 2;
    draw_check_mark(style, {min.x + padding + style.em / 2, middle}, row.mark);
    draw_wrapped({min.x + indent, std::round(middle - text_height / 2)}, wrap_width, row.text, theme.text);
    draw.AddText({std::round(max.x - remark_width), std::round(middle - ImGui::GetTextLineHeight() / 2)},
                 to_u32(theme.muted_text), row.remark.c_str());
    return is_pressed;
}

std::optional<std::string> text_field(const char* id, std::string_view hint, std::string text) {
    ImGui::SetNextItemWidth(-FLT_MIN);
    ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, 1);
    const bool is_edited = ImGui::InputTextWithHint(id, std::string(hint).c_str(), &text);
    describe_field(text);
    accessible_tooltip(hint);
    ImGui::PopStyleVar();
    // Dear ImGui reverts the text on Escape. That would undo letters that have already taken effect.
    if (ImGui::IsKeyPressed(ImGuiKey_Escape)) return std::nullopt;
    return is_edited ? std::optional(std::move(text)) : std::nullopt;
}

std::optional<render::Target> scene_item(const Style& style, const render::Scene& scene) {
    const float spare_width = std::max(0.0F, ImGui::GetContentRegionAvail().x - scene.area.width);
    ImGui::SetCursorPosX(ImGui::GetCursorPosX() + std::floor(spare_width / 2));
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    render::paint(scene, *ImGui::GetWindowDrawList(), style.fonts, {corner.x, corner.y});
    const bool is_pressed =
        ImGui::InvisibleButton("###scene", {std::max(1.0F, scene.area.width), std::max(1.0F, scene.area.height)});
    if (collects_accessibility()) describe_picture(text_in_rows(scene));
    if (!is_pressed) return std::nullopt;
    const ImVec2 mouse = ImGui::GetIO().MousePos;
    return render::hit_test(scene, {mouse.x - corner.x, mouse.y - corner.y}, style.touch_size);
}

render::View plain_view(const Style& style) {
    return {.theme = &style.theme,
            .catalog = &style.catalog,
            .font_size = style.em,
            .presenting = style.presenting,
            .reduced_motion = true,
            .hovered_mention = hovered_mention()};
}

} // namespace app
