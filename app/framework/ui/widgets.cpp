#include "app/framework/ui/widgets.h"

#include <algorithm>
#include <cmath>

#include <imgui_internal.h>

#include "app/framework/ui/rich_text.h"
#include "third_party/imgui/outlines.h"

namespace app {
namespace {

constexpr float kTooltipWidth = 34; // em
constexpr float kRowSpacing = 0.55F;

void draw_icon_bar(ImDrawList& draw, ImVec2 center, float x, float size, ImU32 color) {
    const float half = std::max(1.0F, size * 0.09F);
    draw.AddRectFilled({center.x + x - half, center.y - size * 0.5F}, {center.x + x + half, center.y + size * 0.5F},
                       color, half * 0.6F);
}

// `x` is an offset from the center. The triangle points right if `direction` is 1, and left if it is -1.
void draw_triangle(ImDrawList& draw, ImVec2 center, float x, float size, float direction, ImU32 color) {
    const float tip = x + direction * size * 0.45F;
    const float base = x - direction * size * 0.45F;
    draw.AddTriangleFilled({center.x + base, center.y - size * 0.5F}, {center.x + tip, center.y},
                           {center.x + base, center.y + size * 0.5F}, color);
}

void draw_icon(ImDrawList& draw, Icon icon, ImVec2 center, float size, ImU32 color) {
    switch (icon) {
        case Icon::Back: draw_triangle(draw, center, 0, size, -1, color); break;
        case Icon::Play: draw_triangle(draw, center, size * 0.06F, size * 1.1F, 1, color); break;
        case Icon::Pause:
            draw_icon_bar(draw, center, -size * 0.24F, size * 1.1F, color);
            draw_icon_bar(draw, center, size * 0.24F, size * 1.1F, color);
            break;
        case Icon::Forward: draw_triangle(draw, center, 0, size, 1, color); break;
        case Icon::Step:
            draw_triangle(draw, center, -size * 0.15F, size * 0.85F, 1, color);
            draw_icon_bar(draw, center, size * 0.5F, size, color);
            break;
        case Icon::Up:
        case Icon::Down: {
            const float arm = size * (icon == Icon::Down ? 0.45F : -0.45F);
            draw.AddTriangleFilled({center.x - arm, center.y - arm}, {center.x + arm, center.y - arm},
                                   {center.x, center.y + arm}, color);
            break;
        }
        case Icon::Close: {
            const float arm = size * 0.4F;
            const float width = std::max(1.5F, size * 0.14F);
            draw.AddLine({center.x - arm, center.y - arm}, {center.x + arm, center.y + arm}, color, width);
            draw.AddLine({center.x - arm, center.y + arm}, {center.x + arm, center.y - arm}, color, width);
            break;
        }
    }
}

// The visible part of a label, without its id.
std::string_view visible_part(std::string_view label) {
    return label.substr(0, label.find("##"));
}

// Positions the tooltip of the last item so that it covers neither the item nor the controls beside it: above or below
// the item, or beside the menu for a menu item.
void place_tooltip(const Style& style, float width) {
    const ImVec2 min = ImGui::GetItemRectMin();
    const ImVec2 max = ImGui::GetItemRectMax();
    const ImVec2 screen = ImGui::GetIO().DisplaySize;
    const float gap = style.em * 0.6F;
    const ImGuiWindow& window = *ImGui::GetCurrentWindow();
    const bool in_menu = (window.Flags & ImGuiWindowFlags_Popup) != 0 && (window.Flags & ImGuiWindowFlags_Modal) == 0;
    const float left = window.Pos.x - gap;
    const float right = window.Pos.x + window.Size.x + gap;
    if (in_menu && right + width <= screen.x) {
        ImGui::SetNextWindowPos({right, min.y});
        return;
    }
    if (in_menu && left >= width) {
        ImGui::SetNextWindowPos({left, min.y}, ImGuiCond_Always, {1, 0});
        return;
    }
    const bool is_in_upper_half = (min.y + max.y) / 2 < screen.y / 2;
    const float x = std::clamp(min.x, 0.0F, std::max(0.0F, screen.x - width));
    if (is_in_upper_half) {
        ImGui::SetNextWindowPos({x, max.y + gap}, ImGuiCond_Always, {0, 0});
    } else {
        ImGui::SetNextWindowPos({x, min.y - gap}, ImGuiCond_Always, {0, 1});
    }
}

void push_button_colors(render::Color fill, render::Color hovered, render::Color text_color) {
    ImGui::PushStyleColor(ImGuiCol_Button, to_u32(fill));
    ImGui::PushStyleColor(ImGuiCol_ButtonHovered, to_u32(hovered));
    ImGui::PushStyleColor(ImGuiCol_ButtonActive, to_u32(hovered));
    ImGui::PushStyleColor(ImGuiCol_Text, to_u32(text_color));
}

void pop_button_colors() {
    ImGui::PopStyleColor(4);
}

// Returns whether the last item was clicked since the mouse entered it, or has appeared where the last click was. Its
// tooltip is then suppressed, because it could cover the result of the click.
bool would_cover_result_of_click() {
    const ImGuiContext& imgui = *ImGui::GetCurrentContext();
    const bool enabled = (imgui.LastItemData.ItemFlags & ImGuiItemFlags_Disabled) == 0;
    const double hovered_since = imgui.Time - static_cast<double>(imgui.HoverItemDelayTimer);
    const ImVec2 click = imgui.IO.MouseClickedPos[ImGuiMouseButton_Left];
    const bool has_not_moved = imgui.IO.MousePos.x == click.x && imgui.IO.MousePos.y == click.y;
    return enabled && (has_not_moved || imgui.IO.MouseClickedTime[ImGuiMouseButton_Left] >= hovered_since);
}

} // namespace

bool primary_button(const Style& style, const char* label, bool enabled) {
    ImGui::BeginDisabled(!enabled);
    push_button_colors(style.theme.text, style.theme.muted_text, style.theme.surface);
    const bool pressed = ImGui::Button(label, {button_width(style, label), 0});
    pop_button_colors();
    ImGui::EndDisabled();
    return pressed;
}

void draw_edge(const Style& style, Edge edge) {
    if (edge == Edge::None) return;
    const float thickness = std::max(1.0F, std::round(style.em / 15));
    const ImVec2 min = ImGui::GetWindowPos();
    const ImVec2 size = ImGui::GetWindowSize();
    ImVec2 from = min;
    ImVec2 to{min.x + size.x, min.y + size.y};
    if (edge == Edge::Top) to.y = from.y + thickness;
    if (edge == Edge::Bottom) from.y = to.y - thickness;
    if (edge == Edge::Left) to.x = from.x + thickness;
    ImGui::GetWindowDrawList()->AddRectFilled(from, to, to_u32(style.theme.border));
}

float row_padding_y(const Style& style, float min_padding) {
    return std::round(std::max(min_padding, (style.touch_size - ImGui::GetTextLineHeight()) / 2));
}

float button_width(const Style& style, std::string_view label) {
    return std::max(text_width(visible_part(label)) + 2 * ImGui::GetStyle().FramePadding.x, style.touch_size);
}

void same_line_if_fits(float width) {
    ImGui::SameLine();
    if (ImGui::GetContentRegionAvail().x < width) ImGui::NewLine();
}

bool flat_button(const Style& style, const char* label) {
    push_button_colors(render::kNone, style.theme.sunken, style.theme.muted_text);
    const bool pressed = ImGui::Button(label, {button_width(style, label), 0});
    pop_button_colors();
    return pressed;
}

bool segment_button(const Style& style, const std::string& label, bool selected) {
    return segment_button(style, label, selected, style.theme.text);
}

bool segment_button(const Style& style, const std::string& label, bool selected, render::Color ink) {
    ImGui::PushStyleColor(ImGuiCol_Button, to_u32(selected ? ink : style.theme.sunken));
    ImGui::PushStyleColor(ImGuiCol_ButtonHovered, to_u32(selected ? ink : style.theme.border));
    ImGui::PushStyleColor(ImGuiCol_Text, to_u32(selected ? style.theme.surface : ink));
    const bool pressed = ImGui::Button(label.c_str(), {button_width(style, label), 0});
    ImGui::PopStyleColor(3);
    mark_item_on(selected);
    return pressed;
}

bool checkbox(const Style& style, const char* label, bool* checked) {
    ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, std::max(1.0F, 0.09F * style.em));
    ImGui::PushStyleVar(ImGuiStyleVar_FrameRounding, style.em * 0.25F);
    ImGui::PushStyleColor(ImGuiCol_Border, to_u32(style.theme.muted_text));
    const bool pressed = ImGui::Checkbox(label, checked);
    if (AccessibleNode* node = accessible_item()) {
        node->role = AccessibleNode::Role::Checkbox;
        node->is_on = *checked;
    }
    ImGui::PopStyleColor();
    ImGui::PopStyleVar(2);
    return pressed;
}

bool icon_button(const Style& style, const char* id, Icon icon, ImVec2 size, bool enabled, bool primary) {
    ImGui::BeginDisabled(!enabled);
    const render::Color fill = primary ? style.theme.text : style.theme.sunken;
    push_button_colors(fill, primary ? style.theme.muted_text : style.theme.border, style.theme.text);
    const bool pressed = ImGui::Button(id, size);
    if (icon == Icon::Close) name_item(style.text("spoken.close"));
    pop_button_colors();
    const ImVec2 min = ImGui::GetItemRectMin();
    const ImVec2 max = ImGui::GetItemRectMax();
    const render::Color color = primary ? style.theme.surface : style.theme.text;
    draw_icon(*ImGui::GetWindowDrawList(), icon, {(min.x + max.x) / 2, (min.y + max.y) / 2},
              std::round(style.em * 0.72F), ImGui::GetColorU32(to_vec4(color)));
    ImGui::EndDisabled();
    return pressed;
}

void draw_find_icon(const Style& style, ImVec2 center, render::Color color) {
    const float em = style.em;
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    draw.AddCircle({center.x - em * 0.1F, center.y - em * 0.1F}, em * 0.36F, to_u32(color), 0, em * 0.11F);
    draw.AddLine({center.x + em * 0.13F, center.y + em * 0.13F}, {center.x + em * 0.46F, center.y + em * 0.46F},
                 to_u32(color), em * 0.13F);
}

void draw_down_arrow(const Style& style, ImVec2 center, ImU32 color) {
    const float radius = style.em * 0.2F;
    const float y = center.y + radius * 0.25F;
    ImGui::GetWindowDrawList()->AddTriangleFilled({center.x - radius, y - radius * 0.6F},
                                                  {center.x + radius, y - radius * 0.6F}, {center.x, y + radius * 0.6F},
                                                  color);
}

float menu_button_width(const Style& style, std::string_view text) {
    return std::max(text_width(text) + style.em * 0.75F + ImGui::GetStyle().FramePadding.x * 2, style.touch_size);
}

bool begin_menu_button(const Style& style, const char* label, const char* popup) {
    const bool open = ImGui::IsPopupOpen(popup);
    push_button_colors(open ? style.theme.sunken : render::kNone, style.theme.sunken,
                       open ? style.theme.text : style.theme.muted_text);
    ImGui::PushStyleVar(ImGuiStyleVar_ButtonTextAlign, {0, 0.5F});
    const float width = menu_button_width(style, visible_part(label));
    if (ImGui::Button(label, {width, 0})) ImGui::OpenPopup(popup);
    ImGui::PopStyleVar();
    const ImU32 color = ImGui::GetColorU32(ImGuiCol_Text);
    pop_button_colors();

    const ImVec2 min = ImGui::GetItemRectMin();
    const ImVec2 max = ImGui::GetItemRectMax();
    draw_down_arrow(style, {max.x - ImGui::GetStyle().FramePadding.x - style.em * 0.2F, (min.y + max.y) / 2}, color);
    return begin_menu_at_item(style, popup);
}

bool begin_menu_at_item(const Style& style, const char* popup) {
    mark_item_expanded(ImGui::IsPopupOpen(popup));
    const ImVec2 min = ImGui::GetItemRectMin();
    const ImVec2 max = ImGui::GetItemRectMax();
    // The menu extends towards the middle of the window, so that it stays inside.
    const ImVec2 screen = ImGui::GetIO().DisplaySize;
    const ImVec2 item_center{(min.x + max.x) / 2, (min.y + max.y) / 2};
    const bool leftwards = item_center.x > screen.x / 2;
    const bool upwards = item_center.y > screen.y / 2;
    const ImVec2 pivot{leftwards ? 1.0F : 0.0F, upwards ? 1.0F : 0.0F};
    const float gap = style.em * 0.3F;
    const float item_edge = leftwards ? max.x : min.x;
    const float screen_edge = leftwards ? screen.x : 0;
    const bool is_portrait = screen.x < screen.y;
    const float x = is_portrait ? screen_edge : item_edge;
    const float y = upwards ? min.y - gap : max.y + gap;
    ImGui::SetNextWindowPos({x, y}, ImGuiCond_Always, pivot);
    // If the menu is too tall for the window, it scrolls.
    ImGui::SetNextWindowSizeConstraints({0, 0}, {screen.x, std::max(min.y, screen.y - max.y) - 2 * gap});
    push_popup_style(style, Popup::Menu);
    const bool opened = ImGui::BeginPopup(popup);
    if (!opened) pop_popup_style();
    return opened;
}

bool begin_combo(const Style& style, const char* id, const char* preview, float width) {
    ImGui::SetNextItemWidth(width);
    push_popup_style(style, Popup::Menu);
    const ImGuiID item = ImGui::GetID(id);
    const bool opened = ImGui::BeginCombo(id, preview, ImGuiComboFlags_NoArrowButton);
    if (AccessibleNode* node = accessible_item(item)) {
        node->role = AccessibleNode::Role::Combo;
        node->value = preview;
        node->is_expanded = opened;
    }
    const ImVec2 max = ImGui::GetItemRectMax();
    const ImVec2 min = ImGui::GetItemRectMin();
    if (!opened) {
        pop_popup_style();
        draw_down_arrow(style, {max.x - style.em * 0.8F, (min.y + max.y) / 2},
                        ImGui::GetColorU32(ImGuiCol_TextDisabled));
    }
    return opened;
}

bool combo_item(const std::string& label, bool selected) {
    const bool pressed = ImGui::Selectable(label.c_str(), selected);
    mark_item_on(selected);
    return pressed;
}

void end_combo() {
    ImGui::EndCombo();
    pop_popup_style();
}

CompactRows::CompactRows() {
    const ImVec2 normal_spacing = ImGui::GetStyle().ItemSpacing;
    const float spacing = std::min(normal_spacing.y, ImGui::GetFontSize() * kRowSpacing);
    reduction_ = (normal_spacing.y - spacing) / 2;
    ImGui::SetCursorPosY(ImGui::GetCursorPosY() - reduction_);
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {normal_spacing.x, spacing});
}

CompactRows::~CompactRows() {
    ImGui::PopStyleVar();
    if (reduction_ <= 0) return;
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, 0});
    ImGui::Dummy({0, reduction_});
    ImGui::PopStyleVar();
}

void menu_separator() {
    const CompactRows compact;
    ImGui::Separator();
}

void push_popup_style(const Style& style, Popup popup) {
    const float min_row_height = popup == Popup::Menu ? style.touch_size : 0;
    const float spacing = std::max(style.em * kRowSpacing, std::ceil(min_row_height - ImGui::GetFontSize()));
    // Whole pixels, like the window's size; otherwise a menu that fits could still scroll by a fraction of a pixel.
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding,
                        {std::round(style.em * 0.7F), std::max(std::round(style.em * 0.6F), std::ceil(spacing / 2))});
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {style.em * 0.8F, spacing});
}

void pop_popup_style() {
    ImGui::PopStyleVar(2);
}

void setup_columns(std::initializer_list<float> weights) {
    for (const float weight : weights)
        ImGui::TableSetupColumn("", ImGuiTableColumnFlags_WidthStretch, weight);
}

void item_tooltip(const Style& style, std::string_view text) {
    accessible_tooltip(text);
    constexpr ImGuiHoveredFlags kFlags =
        ImGuiHoveredFlags_DelayNormal | ImGuiHoveredFlags_NoSharedDelay | ImGuiHoveredFlags_AllowWhenDisabled;
    if (!ImGui::IsItemHovered(kFlags) || would_cover_result_of_click()) return;
    const float max_width = std::min(style.em * kTooltipWidth, ImGui::GetIO().DisplaySize.x * 0.8F);
    push_popup_style(style);
    {
        const TextStyle text_style(style, kSmall);
        place_tooltip(style, std::min(text_width(text), max_width) + 2 * ImGui::GetStyle().WindowPadding.x);
    }
    if (ImGui::BeginTooltip()) {
        {
            const TextStyle text_style(style, kSmall);
            text_wrapped(text, style.theme.text, max_width);
        }
        ImGui::EndTooltip();
    }
    pop_popup_style();
}

bool is_dragged(ImGuiMouseButton button) {
    return (ImGui::IsItemActive() && ImGui::IsMouseDown(button)) ||
           (ImGui::IsItemDeactivated() && ImGui::IsMouseReleased(button));
}

bool enter_pressed() {
    return ImGui::IsKeyPressed(ImGuiKey_Enter, false) || ImGui::IsKeyPressed(ImGuiKey_KeypadEnter, false);
}

void focus_next_item() {
    ImGui::GetCurrentContext()->NavId = 0;
    ImGui::SetKeyboardFocusHere();
}

float key_cap_width(const Style& style, std::string_view label) {
    const TextStyle text_style(style, kSmall, render::Weight::SemiBold);
    return text_width(label) + style.em * 0.7F;
}

void key_cap(const Style& style, std::string_view label) {
    const TextStyle text_style(style, kSmall, render::Weight::SemiBold);
    const float em = style.em;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const ImVec2 size{key_cap_width(style, label), ImGui::GetTextLineHeight() + em * 0.1F};
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    draw.AddRectFilled(corner, {corner.x + size.x, corner.y + size.y}, to_u32(style.theme.sunken), em * 0.3F);
    outlines::rect(draw, corner, {corner.x + size.x, corner.y + size.y}, to_u32(style.theme.border), em * 0.3F);
    draw.AddText({corner.x + em * 0.35F, corner.y + em * 0.05F}, to_u32(style.theme.text), label.data(),
                 label.data() + label.size());
    ImGui::Dummy(size);
    accessible_text(label, item_rect());
}

void set_next_window_beside(const Style& style, const render::Rect& item) {
    constexpr float kPhoneWidth = 36;   // em; width of a phone in portrait orientation
    constexpr float kMaxMenuWidth = 26; // em
    const ImVec2 screen = ImGui::GetIO().DisplaySize;
    const float gap = 0.6F * style.em;
    const bool upwards = item.center().y > 0.5F * screen.y;
    if (screen.x < kPhoneWidth * style.em) { // no space beside the item, so use the space above or below
        const float y = upwards ? item.y - gap : item.bottom() + gap;
        ImGui::SetNextWindowPos({screen.x / 2, y}, ImGuiCond_Always, {0.5F, upwards ? 1.0F : 0.0F});
        return;
    }
    // Prefer the left side, where the window does not cover the side panel, but only if it fits: otherwise ImGui would
    // move it onto the item.
    const float left = item.x - gap;
    const float right = screen.x - item.right() - gap;
    const bool leftwards = left > right || (item.center().x > 0.4F * screen.x && left > kMaxMenuWidth * style.em);
    const float x = leftwards ? left : item.right() + gap;
    const float y = upwards ? item.bottom() : item.y;
    ImGui::SetNextWindowPos({x, y}, ImGuiCond_Always, {leftwards ? 1.0F : 0.0F, upwards ? 1.0F : 0.0F});
}

float tab_width(const Style& style, std::string_view label) {
    const TextStyle text_style(style, kNormal, render::Weight::Bold);
    return std::round(button_width(style, label) + style.em * 0.3F);
}

bool tab_button(const Style& style, const std::string& label, ImVec2 size, bool is_current) {
    const TextStyle text_style(style, kNormal, is_current ? render::Weight::Bold : render::Weight::Regular);
    const std::string text = label.substr(0, label.find("###"));
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const bool is_pressed = ImGui::InvisibleButton(label.c_str(), size, ImGuiButtonFlags_EnableNav);
    if (AccessibleNode* node = accessible_item()) node->is_current = is_current;
    const ImU32 color = to_u32(is_current || ImGui::IsItemHovered() ? style.theme.text : style.theme.muted_text);
    const float x = std::round(corner.x + (size.x - text_width(text)) / 2);
    const float bottom = corner.y + size.y - 1;
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    draw.AddText({x, std::round(corner.y + (size.y - ImGui::GetTextLineHeight()) / 2)}, color, text.c_str());
    if (is_current)
        draw.AddRectFilled({x, bottom - std::round(style.em * 0.2F)}, {x + text_width(text), bottom}, color);
    return is_pressed;
}

} // namespace app
