#include "app/ui/stage/corner_buttons.h"

#include <imgui.h>
#include <array>

#include <algorithm>
#include <cmath>
#include <optional>
#include <variant>

#include "app/ui/shared/cards.h"
#include "app/ui/shared/scene_view.h"
#include "app/ui/shared/widgets.h"
#include "app/ui/side_panel/logs_tab.h"
#include "render/log_row.h"
#include "render/log_view.h"
#include "render/stage/violation_picture.h"
#include "render/text_layout.h"

namespace app {

namespace {

bool covers_something(const render::Scene& stage, const render::Rect& rect) {
    const auto covers_item = [&](const render::HitArea& hit) {
        // Messages pass by, and would make the buttons jump.
        if (std::holds_alternative<render::MessageTarget>(hit.target) || (!hit.rect && hit.a != hit.b)) return false;
        return render::overlap(rect, hit.rect.value_or(render::grown({hit.a.x, hit.a.y, 0, 0}, hit.radius)));
    };
    const auto covers_text = [&](const render::Shape& shape) {
        const auto* text = std::get_if<render::Text>(&shape);
        const bool is_level =
            text != nullptr && text->at.y + text->size > rect.y && text->at.y - text->size < rect.bottom();
        return is_level && render::overlap(rect, render::text_box(*text));
    };
    return std::ranges::any_of(stage.hits, covers_item) || std::ranges::any_of(stage.shapes, covers_text);
}

// Returns the upper left corner of the buttons. The log view keeps its lower right corner free. Among the nodes they
// take the first free corner; if there is none, the menu has the same command. Buttons that come second, after those in
// `taken`, try the corners in reverse, so that they need not move when the first ones appear.
std::optional<ImVec2> position_of(const render::Scene& stage, render::Rect area, ImVec2 size, bool shows_log_view,
                                  std::optional<render::Rect> taken) {
    const float right = area.right() - size.x;
    const float bottom = area.bottom() - size.y;
    std::array corners{ImVec2{right, bottom}, ImVec2{right, area.y}, ImVec2{area.x, area.y}, ImVec2{area.x, bottom}};
    if (taken) std::ranges::reverse(corners);
    for (const ImVec2 at : corners) {
        const render::Rect rect{at.x, at.y, size.x, size.y};
        if (shows_log_view || !(covers_something(stage, rect) || (taken && render::overlap(rect, *taken))))
            return ImVec2{std::round(at.x), std::round(at.y)};
    }
    return std::nullopt;
}

// Scrolls by half of the visible columns.
void scroll_buttons(const Style& style, const render::LogTable& table, ImVec2 size, float gap, Actions& actions) {
    const raft::Index half = (table.last - table.first) / 2 + 1;
    if (icon_button(style, "###earlier_entries", Icon::Back, size, table.first > 1))
        actions.emplace_back(scroll_logs_to(table, table.first - std::min(table.first, half)));
    item_tooltip(style, style.text("logs.earlier"));
    ImGui::SameLine(0, gap);
    if (icon_button(style, "###later_entries", Icon::Forward, size, table.last < table.newest))
        actions.emplace_back(scroll_logs_to(table, table.first + half));
    item_tooltip(style, style.text("logs.later"));
    ImGui::SameLine(0, gap);
}

} // namespace

bool corner_buttons(const Style& style, const PanelContext& context, const LessonFocus& focus,
                    const render::Scene& stage, Actions& actions) {
    render::View view = view_of(style, context.view_state, context.session.speed(), focus);
    view.violation = context.data.violation;
    const render::Rect area = render::area_above_violation(view, stage.area);
    const bool shows_log_view = view.shows_log_view();
    const bool offers_logs = shows_log_view || (view.visible.logs && render::newest_index(context.world) > 0);
    const render::LogTable table = shows_log_view ? render::log_view(context.world, view, area) : render::LogTable{};
    const bool scrolls = table.first > 1 || table.last < table.newest;
    if (scrolls && ImGui::IsWindowHovered() && !ImGui::GetIO().KeyCtrl) scroll_logs_with_wheel(table, actions);

    const char* key = shows_log_view ? "logs.show_nodes" : "logs.show_logs";
    const float height = ImGui::GetFrameHeight();
    const float gap = std::round(0.3F * style.em);
    const float logs_width = offers_logs ? button_width(style, style.text(key)) : 0;
    const render::Rect free_area = render::grown(area, -gap);
    const auto begin_buttons = [&](const char* id, ImVec2 at, ImVec2 size) {
        ImGui::SetCursorPos(at);
        // A child window, so that the stage below does not get the clicks.
        ImGui::BeginChild(id, size, ImGuiChildFlags_NavFlattened, ImGuiWindowFlags_NoScrollbar);
    };

    // The zoomed stage has no free corner, and the way back must always be there.
    if (context.view_state.zoomed_node && !shows_log_view) {
        const std::string label = style.imgui_label("menu.look_at_all", "show_all_nodes");
        const ImVec2 button_size{button_width(style, label), height};
        begin_buttons("###zoom_button", {std::round(free_area.right() - button_size.x), std::round(free_area.y)},
                      button_size);
        if (ImGui::Button(label.c_str(), button_size)) actions.emplace_back(ZoomToNode{});
        ImGui::EndChild();
        return false;
    }

    const ImVec2 size{logs_width + (scrolls ? 2 * (height + gap) : 0), height};
    const auto at = offers_logs ? position_of(stage, free_area, size, shows_log_view, std::nullopt) : std::nullopt;
    if (at) {
        begin_buttons("###log_view_buttons", *at, size);
        if (scrolls) scroll_buttons(style, table, {height, height}, gap, actions);
        if (ImGui::Button(style.imgui_label(key, "log_view").c_str(), {logs_width, height}))
            actions.emplace_back(ShowLogView{!shows_log_view});
        item_tooltip(style, style.text("logs.switch"));
        ImGui::EndChild();
    }
    const render::Rect taken = at ? render::Rect{at->x, at->y, size.x, size.y} : render::Rect{};
    const bool offers_next = context.is_finished && context.next_item != nullptr;
    if (shows_log_view || context.lesson != nullptr || (style.presenting && !offers_next)) return false;
    // If the title of the next item has no free corner, a shorter button may still have one.
    const std::string next = offers_next ? next_item_text(style, context.course, *context.next_item) : "";
    for (const std::string& text : {next, std::string(style.text(offers_next ? "course.next" : "break.title"))}) {
        const ImVec2 button_size{button_width(style, text), height};
        const bool may_fit = !text.empty() && button_size.x <= free_area.width;
        const auto button_at = may_fit ? position_of(stage, free_area, button_size, false, taken) : std::nullopt;
        if (!button_at) continue;
        begin_buttons("###break_button", *button_at, button_size);
        if (segment_button(style, text + (offers_next ? "###next_item" : "###break_it"), offers_next))
            actions.push_back(offers_next ? Action(OpenNextItem{}) : ShowDialog{Dialog::BreakIt});
        item_tooltip(style, offers_next ? next : style.text("help.break_it"));
        ImGui::EndChild();
        return offers_next;
    }
    return false;
}

} // namespace app
