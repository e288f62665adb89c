#include "app/play/ui/timeline/timeline_mouse.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/framework/ui/widgets.h"
#include "app/play/ui/shared/scene_view.h"
#include "render/scene/scene.h"
#include "render/timeline/timeline_scene.h"

namespace app {
namespace {

constexpr double kZoomStep = 1.25;
constexpr double kPanStep = 0.12; // the fraction of the visible range that one notch of the wheel scrolls

void pan(const ViewState& view_state, double fraction, Actions& actions) {
    const sim::Time span = view_state.visible_to - view_state.visible_from;
    const sim::Time from = std::max<sim::Time>(0, view_state.visible_from + fraction_of(span, fraction));
    actions.emplace_back(ShowTimeRange{from, from + span});
}

// Zooms around the time under the mouse, which stays fixed. Does not zoom out beyond the whole run.
void zoom(const RunContext& context, sim::Time pivot, float wheel, Actions& actions) {
    const ViewState& view_state = context.view_state;
    const double factor = std::pow(kZoomStep, -static_cast<double>(wheel));
    const sim::Time old_span = view_state.visible_to - view_state.visible_from;
    sim::Time from = pivot - fraction_of(pivot - view_state.visible_from, factor);
    sim::Time span = fraction_of(old_span, factor);
    const bool zooms_out = factor > 1;
    if (zooms_out) {
        const ShowTimeRange full_range = full_time_range(context.session);
        span = std::min(span, std::max(old_span, full_range.to));
        const sim::Time end =
            std::max(view_state.visible_to, context.session.end() + fraction_of(span, kTrailingMargin));
        from = std::min(from, end - span);
    }
    from = std::max<sim::Time>(0, from);
    actions.emplace_back(ShowTimeRange{from, from + span});
}

// Shows the whole run, or returns to the previously visible range.
void toggle_whole_run(const RunContext& context, TimelineState& state, Actions& actions) {
    const ShowTimeRange current_range{context.view_state.visible_from, context.view_state.visible_to};
    const ShowTimeRange full_range = full_time_range(context.session);
    state.hovered.reset();
    // Nine tenths of the run count as the whole run.
    const bool shows_full_range = 10 * (current_range.to - current_range.from) >= 9 * full_range.to;
    if (!shows_full_range) {
        state.previous_range = current_range;
        actions.emplace_back(full_range);
    } else if (state.previous_range) {
        actions.emplace_back(*state.previous_range);
        state.previous_range.reset();
    }
}

// The target under the mouse: an item in the lanes, or the name of a lane.
struct MouseTarget {
    std::optional<render::TimelineItem> item;
    std::optional<render::Target> name;

    std::optional<render::Target> target() const { return item ? std::optional(item->target) : name; }
};

MouseTarget target_at(const DrawnTimeline& drawn, render::Point mouse) {
    if (mouse.x < render::lanes_area(drawn.scene.area, drawn.em).x) {
        return {{}, render::hit_test(drawn.scene, mouse, drawn.touch_size)};
    }
    return {render::item_at(drawn.items, mouse, drawn.touch_size), {}};
}

void press_name(const render::Target& name, Actions& actions) {
    const ImGuiIO& io = ImGui::GetIO();
    const auto* node = std::get_if<render::NodeTarget>(&name);
    if (node != nullptr && io.KeyCtrl) {
        actions.emplace_back(FilterLane{node->node});
    } else if (node != nullptr && io.KeyShift) {
        actions.emplace_back(ToggleSelected{node->node});
    } else {
        actions.emplace_back(Select{name});
    }
}

// Goes to the item, which is drawn for this branch, and selects its target.
void press_item(const render::TimelineItem& item, history::BranchId branch, const Session& session, Actions& actions) {
    const bool is_own_mark =
        item.kind == render::TimelineItem::Kind::Mark && item.number != 0 && branch == session.branch();
    sim::Position position = is_own_mark ? session.history().position_of(item.number) : item.at;
    if (const auto* bookmark = session.bookmark_at(item.at);
        bookmark != nullptr && item.kind == render::TimelineItem::Kind::Bookmark)
        position = bookmark->position;
    actions.emplace_back(GoTo{position});
    if (!std::holds_alternative<render::TimeTarget>(item.target)) actions.emplace_back(Select{item.target});
}

void handle_press(const RunContext& context, history::BranchId branch, const MouseTarget& under_pointer, bool on_names,
                  TimelineState& state, Actions& actions) {
    state.pressed_on_names = on_names;
    state.pressed_on_item = under_pointer.item.has_value();
    if (under_pointer.name) {
        press_name(*under_pointer.name, actions);
        return;
    }
    if (on_names || ImGui::GetIO().KeyShift) return;
    if (ImGui::IsMouseDoubleClicked(ImGuiMouseButton_Left)) {
        state.pressed_on_item = true;
        // Undo the first click, which has moved the playhead.
        if (!context.session.is_at(state.position_before_press))
            actions.emplace_back(GoTo{state.position_before_press});
        toggle_whole_run(context, state, actions);
        return;
    }
    state.position_before_press = context.session.position();
    if (under_pointer.item) press_item(*under_pointer.item, branch, context.session, actions);
}

// The card opens when the button is released, because a drag of the playhead often begins on a message.
void open_clicked_message(const RunContext& context, const DrawnTimeline& drawn, const MouseTarget& under_pointer,
                          TimelineState& state, Actions& actions) {
    if (drawn.branch != context.session.branch()) return;
    if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) {
        const auto* message =
            under_pointer.item ? std::get_if<render::MessageTarget>(&under_pointer.item->target) : nullptr;
        const bool is_plain_click = !ImGui::GetIO().KeyShift && !ImGui::IsMouseDoubleClicked(ImGuiMouseButton_Left);
        state.pressed_message.reset();
        if (message != nullptr && is_plain_click) state.pressed_message = under_pointer.item;
    }
    if (!ImGui::IsMouseReleased(ImGuiMouseButton_Left)) return;
    const std::optional<render::TimelineItem> item = std::exchange(state.pressed_message, std::nullopt);
    if (!item || !state.pressed_on_item) return;
    actions.emplace_back(StepTo{item->at}); // the run may have played on while the button was down
    actions.emplace_back(OpenMessage{std::get<render::MessageTarget>(item->target).message});
}

// If items move under a stationary mouse, the hovered item stays the same and its data is updated.
void update_hovered(const DrawnTimeline& drawn, const MouseTarget& under_pointer, TimelineState& state) {
    const ImVec2 moved_by = ImGui::GetIO().MouseDelta;
    if (moved_by.x != 0 || moved_by.y != 0) {
        state.hovered =
            under_pointer.item ? std::optional(HoveredItem{drawn.branch, *under_pointer.item}) : std::nullopt;
        return;
    }
    if (!state.hovered || state.hovered->branch != drawn.branch) return;
    const render::TimelineItem& old = state.hovered->item;
    const auto current = std::ranges::find_if(drawn.items, [&](const render::TimelineItemArea& item_area) {
        return item_area.item.kind == old.kind && item_area.item.at == old.at && item_area.item.target == old.target;
    });
    if (current == drawn.items.end()) {
        state.hovered.reset();
    } else {
        state.hovered->item = current->item;
    }
}

// Zooming and scrolling move the items away from the mouse, so none stays hovered.
void handle_wheel(const RunContext& context, sim::Time at, TimelineState& state, Actions& actions) {
    const ImGuiIO& io = ImGui::GetIO();
    const float sideways = io.MouseWheelH + (io.KeyShift ? io.MouseWheel : 0);
    if (sideways != 0 || io.MouseWheel != 0) state.hovered.reset();
    if (sideways != 0) {
        pan(context.view_state, -kPanStep * static_cast<double>(sideways), actions);
    } else if (io.MouseWheel != 0) {
        zoom(context, at, io.MouseWheel, actions);
    }
}

void open_timeline_menu(const MouseTarget& under_pointer, sim::Time time_at_mouse, Actions& actions) {
    OpenMenu menu{render::TimeTarget{under_pointer.item ? under_pointer.item->at : time_at_mouse}};
    if (under_pointer.name) {
        if (const auto* node = std::get_if<render::NodeTarget>(&*under_pointer.name)) menu.node = node->node;
    }
    actions.emplace_back(menu);
}

} // namespace

void handle_timeline_mouse(const RunContext& context, const DrawnTimeline& drawn, TimelineState& state,
                           Actions& actions) {
    const ViewState& view_state = context.view_state;
    const ImGuiIO& io = ImGui::GetIO();
    const render::Rect area = drawn.scene.area;
    const render::Rect lanes = render::lanes_area(area, drawn.em);
    const render::Point mouse{io.MousePos.x - drawn.corner.x, io.MousePos.y - drawn.corner.y};
    const sim::Time at = render::time_at(mouse.x, area, drawn.em, view_state.visible_from, view_state.visible_to);

    const bool panning = is_dragged(ImGuiMouseButton_Middle) || is_dragged(ImGuiMouseButton_Right) ||
                         (io.KeyShift && is_dragged(ImGuiMouseButton_Left));
    if (panning && io.MouseDelta.x != 0) {
        pan(view_state, -static_cast<double>(io.MouseDelta.x / std::max(1.0F, lanes.width)), actions);
    }
    const bool hovered = ImGui::IsItemHovered();
    const MouseTarget under_pointer = hovered ? target_at(drawn, mouse) : MouseTarget{};
    if (hovered && ImGui::IsMouseClicked(ImGuiMouseButton_Left)) {
        handle_press(context, drawn.branch, under_pointer, mouse.x < lanes.x, state, actions);
    }
    if (ImGui::IsMouseDragging(ImGuiMouseButton_Left)) state.pressed_on_item = false;
    open_clicked_message(context, drawn, under_pointer, state, actions);
    const bool scrubbing =
        is_dragged(ImGuiMouseButton_Left) && !io.KeyShift && !state.pressed_on_item && !state.pressed_on_names;
    if (scrubbing && at != context.session.now()) actions.emplace_back(GoTo{at});

    if (!hovered) {
        if (state.under_mouse != drawn.branch) return;
        state.under_mouse.reset();
        state.hovered.reset();
        update_hover(view_state, Picture::Timeline, false, {}, actions);
        return;
    }
    state.under_mouse = drawn.branch;
    update_hovered(drawn, under_pointer, state);
    update_hover(view_state, Picture::Timeline, true, under_pointer.target(), actions);
    // A right click opens the menu. If the mouse was moved with the right button, it has panned the timeline instead.
    const bool not_moved =
        io.MouseDragMaxDistanceSqr[ImGuiMouseButton_Right] < io.MouseDragThreshold * io.MouseDragThreshold;
    if (ImGui::IsMouseReleased(ImGuiMouseButton_Right) && not_moved) open_timeline_menu(under_pointer, at, actions);
    handle_wheel(context, at, state, actions);
}

} // namespace app
