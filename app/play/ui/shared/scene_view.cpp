#include "app/play/ui/shared/scene_view.h"

#include <algorithm>
#include <string>
#include <variant>
#include <vector>

#include <imgui.h>
#include <imgui_internal.h>

#include "app/framework/ui/sentence_symbols.h"
#include "app/framework/ui/widgets.h"
#include "app/play/text/spoken_text.h"
#include "app/play/text/target_facts.h"
#include "raft/core/reflection.h"

namespace app {

render::View view_of(const Style& style, const ViewState& view_state, double speed, const LessonFocus& focus) {
    const render::View view{.theme = &style.theme,
                            .catalog = &style.catalog,
                            .font_size = style.em,
                            .presenting = style.presenting,
                            .speed = speed,
                            .seconds_paused = view_state.seconds_unchanged,
                            .reduced_motion = style.reduced_motion,
                            .selected = view_state.selected,
                            .selected_nodes = view_state.multi_selection,
                            .hovered = view_state.hovered,
                            .hidden_clients = view_state.hidden_clients};
    render::View focused = view_with_focus(view, focus, style.language);
    focused.visible.log_table = view_state.log_table.value_or(focus.layers.log_table);
    focused.shows_variables = view_state.shows_variables;
    focused.logs_from = view_state.logs_from;
    focused.hovered_mention = hovered_mention();
    return focused;
}

void update_hover(const ViewState& view_state, Picture picture, bool under_mouse,
                  const std::optional<render::Target>& target, Actions& actions) {
    if (!under_mouse) {
        if (view_state.hovered && view_state.hovered_in == picture && !view_state.keyboard_focus)
            actions.emplace_back(Hover{{}, picture});
        return;
    }
    const ImVec2 moved_by = ImGui::GetIO().MouseDelta;
    const bool moved = moved_by.x != 0 || moved_by.y != 0;
    if (moved && (target != view_state.hovered || view_state.hovered_in != picture))
        actions.emplace_back(Hover{target, picture});
}

void clear_foreign_message_highlights(Picture picture, const ViewState& view_state, render::View& view) {
    const auto is_message = [](const std::optional<render::Target>& target) {
        return target && std::holds_alternative<render::MessageTarget>(*target);
    };
    if (is_message(view.selected) && view_state.selected_in != picture) view.selected.reset();
    if (is_message(view.hovered) && view_state.hovered_in != picture) view.hovered.reset();
}

namespace {

using Areas = std::vector<const render::HitArea*>;

std::string target_id(const render::Target& target) {
    const auto number = [](auto value) { return std::to_string(static_cast<std::uint64_t>(value)); };
    const auto name = std::visit(
        raft::Overloaded{
            [&](const render::NodeTarget& node_target) { return "node_" + number(node_target.node); },
            [&](const render::LinkTarget& link_target) {
                return "link_" + number(link_target.from) + "_" + number(link_target.to);
            },
            [&](const render::MessageTarget& message_target) { return "message_" + number(message_target.message); },
            [&](const render::ClientTarget& client_target) { return "client_" + number(client_target.client); },
            [&](const render::EntryTarget& entry_target) {
                return "entry_" + number(entry_target.node) + "_" + number(entry_target.index);
            },
            [&](const render::TimeTarget& time_target) { return "moment_" + number(time_target.at); },
        },
        target);
    return "###key_" + name;
}

// Returns the rectangle for the keyboard focus. For a link it covers only the middle.
render::Rect rect_of(const Style& style, const render::HitArea& area, render::Point corner) {
    if (area.rect) return {corner.x + area.rect->x, corner.y + area.rect->y, area.rect->width, area.rect->height};
    const render::Point middle{corner.x + (area.a.x + area.b.x) / 2, corner.y + (area.a.y + area.b.y) / 2};
    const bool is_link = std::holds_alternative<render::LinkTarget>(area.target);
    const float radius = is_link ? style.em * 0.7F : area.radius;
    return {middle.x - radius, middle.y - radius, 2 * radius, 2 * radius};
}

// Returns the first hit area of each target for which `accepts` is true.
template <class Accepts>
Areas areas_in(const render::Scene& scene, Accepts accepts) {
    Areas areas;
    for (const render::HitArea& area : scene.hits) {
        const bool duplicate =
            std::ranges::any_of(areas, [&](const auto* other) { return other->target == area.target; });
        if (!duplicate && accepts(area.target)) areas.push_back(&area);
    }
    return areas;
}

// The keyboard and screen readers visit the targets in this order.
int reading_rank(const render::HitArea* area) {
    return std::visit(raft::Overloaded{
                          [](const render::NodeTarget&) { return 0; },
                          [](const render::ClientTarget&) { return 1; },
                          [](const render::MessageTarget&) { return 2; },
                          [](const render::LinkTarget&) { return 3; },
                          [](const render::EntryTarget&) { return 4; },
                          [](const render::TimeTarget&) { return 5; },
                      },
                      area->target);
}

void sort_for_reading(Areas& areas) {
    std::ranges::stable_sort(areas, {}, reading_rank);
}

// Adds an invisible ImGui item for each area, so that the keyboard can focus and activate it.
template <class IsTabStop>
KeyboardTargets add_items(const Style& style, const Areas& areas, render::Point corner, IsTabStop is_tab_stop) {
    KeyboardTargets result;
    const ImGuiContext& imgui = *ImGui::GetCurrentContext();
    for (const render::HitArea* area : areas) {
        const render::Rect rect = rect_of(style, *area, corner);
        const ImRect box(rect.x, rect.y, rect.right(), rect.bottom());
        const ImGuiID id = ImGui::GetID(target_id(area->target).c_str());
        ImGui::PushItemFlag(ImGuiItemFlags_NoTabStop, !is_tab_stop(area->target));
        ImGui::ItemAdd(box, id);
        ImGui::PopItemFlag();
        if (imgui.NavId == id && imgui.NavCursorVisible) {
            result.focused = area->target;
            result.rect = rect;
            ImGui::RenderNavCursor(box, id);
        }
        if (imgui.NavActivateId == id) result.pressed = area->target;
    }
    return result;
}

} // namespace

KeyboardTargets navigate_scene(const Style& style, const render::Scene& scene, render::Point corner,
                               const std::optional<render::Target>& last) {
    Areas areas = areas_in(
        scene, [](const render::Target& target) { return !std::holds_alternative<render::TimeTarget>(target); });
    // ImGui's Tab key does not work if the focused item no longer exists, such as a message that has arrived. Move the
    // focus to the first item in that case.
    const bool was_focused = last && ImGui::GetCurrentContext()->NavId == ImGui::GetID(target_id(*last).c_str());
    const bool disappeared =
        was_focused && std::ranges::none_of(areas, [&](const auto* area) { return area->target == *last; });
    if (disappeared) focus_next_item();
    sort_for_reading(areas);
    const auto is_newest = [&](const render::EntryTarget& entry) {
        return std::ranges::none_of(areas, [&](const auto* area) {
            const auto* other = std::get_if<render::EntryTarget>(&area->target);
            return other != nullptr && other->node == entry.node && other->index > entry.index;
        });
    };
    return add_items(style, areas, corner, [&](const render::Target& target) {
        const auto* entry = std::get_if<render::EntryTarget>(&target);
        return entry == nullptr || is_newest(*entry);
    });
}

KeyboardTargets navigate_timeline(const Style& style, const render::Scene& scene, render::Point corner, sim::Time now) {
    Areas areas = areas_in(
        scene, [](const render::Target& target) { return std::holds_alternative<render::TimeTarget>(target); });
    const auto distance_from_now = [&](const auto* area) {
        const sim::Time at = std::get<render::TimeTarget>(area->target).at;
        return at < now ? now - at : at - now;
    };
    const auto nearest = std::ranges::min_element(areas, {}, distance_from_now);
    if (nearest == areas.end()) return {};
    std::rotate(areas.begin(), nearest, nearest + 1); // moves the nearest mark to the front
    const render::Target stop = areas.front()->target;
    return add_items(style, areas, corner, [&](const render::Target& target) { return target == stop; });
}

std::optional<render::Target> accessible_targets(const Style& style, const render::Scene& scene, render::Point corner,
                                                 const sim::World& world, bool is_paused) {
    if (!collects_accessibility()) return std::nullopt;
    Areas areas = areas_in(scene, [&](const render::Target& target) {
        if (std::holds_alternative<render::MessageTarget>(target)) return is_paused;
        return !std::holds_alternative<render::TimeTarget>(target) &&
               !std::holds_alternative<render::EntryTarget>(target);
    });
    sort_for_reading(areas);
    std::optional<render::Target> pressed;
    for (const render::HitArea* area : areas) {
        const std::string id = target_id(area->target);
        accessible_button(id, rect_of(style, *area, corner), title_of(area->target, world, style.catalog),
                          spoken_facts(area->target, world, style.catalog));
        if (is_accessible_button_pressed(id)) pressed = area->target;
    }
    return pressed;
}

} // namespace app
