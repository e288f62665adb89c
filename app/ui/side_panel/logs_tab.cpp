#include "app/ui/side_panel/logs_tab.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>

#include <imgui_internal.h>

#include "app/text/short_text.h"
#include "app/ui/shared/context_menus.h"
#include "app/ui/shared/fact_table.h"
#include "app/ui/shared/labels.h"
#include "app/ui/shared/rich_text.h"
#include "app/ui/shared/scene_view.h"
#include "app/ui/shared/widgets.h"
#include "app/ui/side_panel/node_tab.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "render/log_view.h"
#include "render/scene.h"

namespace app {
namespace {

// Selects an item. Pins the columns of the table, which could otherwise scroll to newer entries.
void select_target(const render::LogTable& table, const render::Target& target, Actions& actions) {
    actions.emplace_back(Select{target});
    actions.emplace_back(ShowLogsFrom{table.last == table.newest ? 0 : table.first});
}

void handle_table_mouse(const ViewState& view_state, const LogTableParams& params, const render::LogTable& table,
                        ImVec2 corner, bool under_mouse, Actions& actions) {
    const ImVec2 mouse = ImGui::GetIO().MousePos;
    const auto target =
        under_mouse ? render::hit_test(table.scene, {mouse.x - corner.x, mouse.y - corner.y}) : std::nullopt;
    update_hover(view_state, params.picture, under_mouse, target, actions);
    if (!under_mouse) return;
    scroll_logs_with_wheel(table, actions);
    if (!target) return;
    const bool opens_menu = ImGui::IsMouseClicked(ImGuiMouseButton_Right) && params.picture != Picture::ComparisonStage;
    if (opens_menu || ImGui::IsMouseClicked(ImGuiMouseButton_Left)) select_target(table, *target, actions);
    if (opens_menu) actions.emplace_back(OpenMenu{*target});
}

void handle_table_keys(const KeyboardTargets& keys, const ViewState& view_state, const LogTableParams& params,
                       const render::LogTable& table, Actions& actions) {
    if (keys.focused && keys.focused != view_state.hovered) actions.emplace_back(Hover{keys.focused, params.picture});
    if (keys.focused && menu_key_pressed()) actions.emplace_back(OpenMenu{keys.focused});
    if (keys.pressed) select_target(table, *keys.pressed, actions);
}

// Shows a tooltip beside the entry.
void show_tooltip(const Style& style, const render::Target& target, const sim::World& world,
                  const render::LogTable& table, ImVec2 corner) {
    const auto& hits = table.scene.hits;
    const auto found = std::ranges::find(hits, target, &render::HitArea::target);
    if (found == hits.end()) return;
    const render::Rect& rect = *found->rect;
    set_next_window_beside(style, {corner.x + rect.x, corner.y + rect.y, rect.width, rect.height});
    fact_tooltip(style, target, world);
}

} // namespace

// If the newest entries are visible, 0 makes the table follow new entries.
ShowLogsFrom scroll_logs_to(const render::LogTable& table, raft::Index first) {
    const raft::Index visible_columns = table.last - table.first + 1;
    first = std::max<raft::Index>(first, 1);
    return {first + visible_columns > table.newest ? 0 : first};
}

void scroll_logs_with_wheel(const render::LogTable& table, Actions& actions) {
    const ImGuiIO& io = ImGui::GetIO();
    const bool all_visible = table.first == 1 && table.last == table.newest;
    // The vertical wheel scrolls the panel if it can scroll; Shift and the wheel then scroll the table.
    const bool panel_scrolls = ImGui::GetScrollMaxY() > 0 && !io.KeyShift;
    const float steps = io.MouseWheelH + (panel_scrolls ? 0 : io.MouseWheel);
    if (all_visible || steps == 0) return;
    const auto columns = static_cast<raft::Index>(std::ceil(std::abs(steps)));
    const raft::Index first = steps < 0 ? table.first + columns : table.first - std::min(table.first, columns);
    actions.emplace_back(scroll_logs_to(table, first));
}

render::LogTable log_table(const Style& style, const ViewState& view_state, const LogTableParams& params,
                           Actions& actions) {
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    render::LogTable table = render::panel_log_table(
        params.world, params.view, {1, 0, params.size.x - 2, params.size.y}, view_state.logs_from, params.show_numbers);
    render::paint(table.scene, *ImGui::GetWindowDrawList(), style.fonts, {corner.x, corner.y});
    ImGui::InvisibleButton(params.id, params.size,
                           ImGuiButtonFlags_MouseButtonLeft | ImGuiButtonFlags_MouseButtonRight);
    const bool under_mouse = ImGui::IsItemHovered();
    // Another table may show the same items, so their ids need a prefix.
    ImGui::PushID(params.id);
    const KeyboardTargets keys = view_state.keyboard_focus
                                     ? navigate_scene(style, table.scene, {corner.x, corner.y}, view_state.hovered)
                                     : KeyboardTargets{};
    ImGui::PopID();
    handle_table_mouse(view_state, params, table, corner, under_mouse, actions);
    handle_table_keys(keys, view_state, params, table, actions);
    const bool hovered_here =
        (under_mouse || keys.focused) && view_state.hovered && view_state.hovered_in == params.picture;
    if (hovered_here && view_state.hovered_for >= kHoverDelay && !view_state.menu_open)
        show_tooltip(style, *view_state.hovered, params.world, table, corner);
    return table;
}

namespace {

// Draws a scrollbar below the table and a text that says which columns are visible. Draws nothing if all are.
void logs_scrollbar(const Style& style, const render::LogTable& table, Actions& actions) {
    if (table.first == 1 && table.last == table.newest) return;
    const float height = std::round(style.em * 0.7F);
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float width = ImGui::GetContentRegionAvail().x;
    const auto visible = static_cast<ImS64>(table.last - table.first) + 1;
    auto first = static_cast<ImS64>(table.first) - 1;
    const ImRect bar(corner, {corner.x + width, corner.y + height});
    ImGui::Dummy({width, height});
    const ImGuiID id = ImGui::GetID("###logs_scroll");
    ImGui::KeepAliveID(id);
    if (ImGui::ScrollbarEx(bar, id, ImGuiAxis_X, &first, visible, static_cast<ImS64>(table.newest), 0)) {
        actions.emplace_back(scroll_logs_to(table, static_cast<raft::Index>(first) + 1));
    }
    const std::string range_text = style.catalog.fill("logs.shown", {{"first", std::to_string(table.first)},
                                                                     {"last", std::to_string(table.last)},
                                                                     {"count", std::to_string(table.newest)}});
    {
        const TextStyle text_style(style, kSmall);
        ImGui::AlignTextToFramePadding();
        text_colored(range_text, style.theme.muted_text);
    }
    if (table.last == table.newest) return;
    ImGui::SameLine(0, style.em);
    if (flat_button(style, style.imgui_label("logs.newest", "logs_newest").c_str()))
        actions.emplace_back(ShowLogsFrom{});
}

// A button that scrolls to the first difference between the logs, if it is not visible.
void conflict_button(const Style& style, raft::Index conflict_index, const render::LogTable& table, Actions& actions) {
    if (conflict_index == 0 || (table.first <= conflict_index && conflict_index <= table.last)) return;
    const std::string label =
        style.catalog.fill("logs.conflict", {{"index", std::to_string(conflict_index)}}) + "###logs_conflict";
    if (flat_button(style, label.c_str())) actions.emplace_back(scroll_logs_to(table, conflict_index - 1));
}

} // namespace

void logs_tab(const Style& style, const PanelContext& context, Actions& actions) {
    const ImVec2 size{ImGui::GetContentRegionAvail().x,
                      std::round(render::log_table_height(context.world.node_count(), style.em))};
    const render::View view = view_of(style, context.view_state, context.session.speed());
    const render::LogTable table =
        log_table(style, context.view_state, {.world = context.world, .view = view, .size = size}, actions);
    if (table.newest == 0) {
        const std::string_view empty_key =
            sim::Capabilities(context.world).knows_all_entries() ? "logs.none" : "logs.none_told";
        return text_wrapped(style.text(empty_key), style.theme.muted_text);
    }
    logs_scrollbar(style, table, actions);
    const raft::Index conflict = sim::first_conflict(context.world);
    conflict_button(style, conflict, table, actions);
    if (!context.view_state.shows_log_view &&
        flat_button(style, style.imgui_label("logs.enlarge", "logs_enlarge").c_str()))
        actions.emplace_back(ShowLogView{});
    log_legend(style, context.world, true);
    const auto leader = sim::leader_even_if_paused(context.world);
    const bool is_known = leader && sim::Capabilities(context.world).knows(sim::Detail::Match, *leader);
    if (is_known && table.field_count < render::kLogFieldCount && context.world.node_count() > 1) {
        ImGui::Dummy({0, style.em * 0.4F});
        {
            const TextStyle text_style(style, kSmall, render::Weight::Bold);
            text_colored(style.catalog.fill("logs.knows", {{"leader", node_name(*leader, style.catalog)}}),
                         style.theme.muted_text);
        }
        followers_table(style, context.world, context.world.servers[*leader].node);
    }
}

} // namespace app
