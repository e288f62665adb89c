#include "app/play/ui/stage/stage.h"

#include <algorithm>
#include <iterator>
#include <variant>

#include "app/framework/ui/widgets.h"
#include "app/play/commands/message_commands.h"
#include "app/play/commands/step_commands.h"
#include "app/play/panel_data/why_data.h"
#include "app/play/ui/shared/context_menus.h"
#include "app/play/ui/shared/fact_table.h"
#include "app/play/ui/shared/scene_view.h"
#include "app/play/ui/stage/action_card.h"
#include "app/play/ui/stage/context_menu.h"
#include "app/play/ui/stage/message_card_buttons.h"
#include "app/play/ui/stage/request_box.h"
#include "raft/sim/capabilities.h"
#include "render/scene/draw.h"
#include "render/scene/scene.h"
#include "render/stage/message_text.h"
#include "render/stage/stage_scene.h"

namespace app {
namespace {

render::Rect bounds_of(const render::HitArea& area) {
    return area.rect.value_or(
        render::Rect{area.a.x - area.radius, area.a.y - area.radius, 2 * area.radius, 2 * area.radius});
}

// Returns the area that a card or menu about a target must not cover: the target and, for an entry, also its node.
std::optional<render::Rect> bounds_of(const render::Scene& scene, const render::Target& target) {
    const auto last = std::find_if(scene.hits.rbegin(), scene.hits.rend(),
                                   [&](const render::HitArea& area) { return area.target == target; });
    if (last == scene.hits.rend()) return std::nullopt;
    const auto* entry = std::get_if<render::EntryTarget>(&target);
    if (entry == nullptr) return bounds_of(*last);
    const auto node =
        std::ranges::find(scene.hits, render::Target(render::NodeTarget{entry->node}), &render::HitArea::target);
    if (node == scene.hits.end()) return bounds_of(*last);
    return render::bounding_rect(bounds_of(*last), bounds_of(*node));
}

// Positions the next menu beside a target. A link is too long for that, so its menu opens at the mouse.
void position_menu(const Style& style, const StageOnScreen& stage, const KeyboardTargets& keys,
                   const render::Target& target) {
    if (keys.focused == target && keys.rect) {
        set_next_window_beside(style, *keys.rect);
        return;
    }
    const auto bounds = bounds_of(stage.scene, target);
    if (!bounds || std::holds_alternative<render::LinkTarget>(target)) return;
    const ImVec2 corner = stage.corner;
    set_next_window_beside(style, {corner.x + bounds->x, corner.y + bounds->y, bounds->width, bounds->height});
}

// Positions the next tooltip beside a target, where it covers no other node.
void position_tooltip(const Style& style, const StageOnScreen& stage, const KeyboardTargets& keys,
                      const render::Target& target) {
    const auto bounds = bounds_of(stage.scene, target);
    const bool is_anchored = bounds && keys.focused != target && !std::holds_alternative<render::LinkTarget>(target);
    if (is_anchored) {
        position_next_window(style, stage, *bounds, "##Tooltip_00"); // the name is Dear ImGui's
    } else {
        position_menu(style, stage, keys, target);
    }
}

// With keyboard navigation, the focused item counts as hovered. Enter opens its menu, or chooses it if it answers a
// lesson's question. On a message, it opens the card too.
void handle_stage_keys(const KeyboardTargets& keys, const RunContext& context, Actions& actions) {
    if (keys.focused && keys.focused != context.view_state.hovered) actions.emplace_back(Hover{keys.focused});
    if (keys.focused && menu_key_pressed()) actions.emplace_back(OpenMenu{keys.focused});
    if (!keys.pressed) return;
    // A node of a multiple selection keeps the selection: its menu is for all selected nodes.
    const auto* node = std::get_if<render::NodeTarget>(&*keys.pressed);
    if (node == nullptr || !context.view_state.multi_selection.contains(node->node))
        actions.emplace_back(Select{keys.pressed});
    const bool is_answer = context.lesson != nullptr && context.lesson->is_asking() &&
                           choice_at(*context.lesson->content().question, *keys.pressed).has_value();
    if (const auto* message = std::get_if<render::MessageTarget>(&*keys.pressed))
        actions.emplace_back(OpenMessage{message->message});
    if (!is_answer) actions.emplace_back(OpenMenu{*keys.pressed});
}

// Returns what a click is meant for. Heartbeats cross the links all the time, so a click on one counts for the link
// below it, unless the heartbeat hardly moves and is hit directly.
std::optional<render::Target> stage_target_at(const Style& style, const RunContext& context, const render::Scene& scene,
                                              render::Point mouse) {
    const auto target = render::hit_test(scene, mouse, style.touch_size);
    if (!target || !std::holds_alternative<render::MessageTarget>(*target)) return target;
    if (ImGui::IsMouseClicked(ImGuiMouseButton_Right)) return target;
    constexpr double kMaxAimingSpeed = 0.005; // a message then takes seconds to cross its link
    const bool is_slow = !context.session.playing() || context.session.speed() <= kMaxAimingSpeed;
    render::Scene without_heartbeats;
    std::ranges::copy_if(scene.hits, std::back_inserter(without_heartbeats.hits), [&](const render::HitArea& area) {
        const auto* hit = std::get_if<render::MessageTarget>(&area.target);
        const sim::InFlight* message = hit == nullptr ? nullptr : context.world.network.find(hit->message);
        if (message == nullptr || message->due == sim::kNever) return true;
        if (is_slow && render::distance_within(area, mouse)) return true;
        return render::message_texts(context.world, *message, style.catalog).priority !=
               render::MessagePriority::Routine;
    });
    const auto below = render::hit_test(without_heartbeats, mouse, style.touch_size);
    return below && std::holds_alternative<render::LinkTarget>(*below) ? below : target;
}

// What the mouse points at.
struct Pointer {
    render::Point at;
    std::optional<render::Target> target = {};
    std::optional<render::LinkTarget> link = {}; // the link that a click cuts or restores
    bool on_heal_button = false;
    bool can_partition = false;
    bool only_closes_card = false; // a single click closes the open card, and only a double click changes the link
};

Pointer pointer_at(const Style& style, const RunContext& context, const render::View& view, const render::Scene& scene,
                   render::Point mouse) {
    const bool is_asking = context.lesson != nullptr && context.lesson->is_asking();
    const bool is_in_table = scene.logs.area.contains(mouse) || view.log_panel.contains(mouse) ||
                             scene.card.area.contains(mouse) || !scene.has_ring;
    if (!sim::Capabilities(context.world).accepts_inputs() || is_asking || !view.visible.links || is_in_table)
        return {mouse, render::hit_test(scene, mouse, style.touch_size)};
    const auto exact = render::hit_test(scene, mouse);
    const bool on_item = exact && !std::holds_alternative<render::LinkTarget>(*exact) &&
                         !std::holds_alternative<render::MessageTarget>(*exact);
    const render::HitArea heal_button{.target = {}, .a = {}, .b = {}, .rect = scene.heal_button};
    if (scene.heal_button.width > 0 && render::distance_within(heal_button, mouse, on_item ? 0 : style.touch_size))
        return {.at = mouse, .on_heal_button = true};
    Pointer pointer{mouse, stage_target_at(style, context, scene, mouse)};
    pointer.can_partition = !on_item;
    // A tap that is meant to close a card often hits a link by accident.
    pointer.only_closes_card = style.touch_size > 0 && context.view_state.card_open;
    const auto* link = pointer.target ? std::get_if<render::LinkTarget>(&*pointer.target) : nullptr;
    if (link != nullptr) pointer.link = *link;
    return pointer;
}

// Begins the gesture of a mouse press. Ctrl draws a line through links, wherever it begins. Shift draws a lasso, unless
// it begins on a node, which it adds to the selection.
void begin_gesture(const render::Scene& scene, const sim::World& world, const Pointer& pointer, StageGesture& gesture) {
    if (ImGui::GetIO().KeyCtrl) {
        gesture.begin(StageGesture::Kind::Slash, pointer.at);
    } else if (ImGui::GetIO().KeyShift) {
        const bool on_node = pointer.target && std::holds_alternative<render::NodeTarget>(*pointer.target);
        if (!on_node) gesture.begin(StageGesture::Kind::Lasso, pointer.at);
    } else if (pointer.on_heal_button) {
        gesture.begin_on_heal_button(pointer.at);
    } else if (pointer.link) {
        gesture.begin_on_link(scene, world, *pointer.link, pointer.at, pointer.only_closes_card);
    } else if (pointer.can_partition) {
        gesture.begin(StageGesture::Kind::Partition, pointer.at);
    }
}

// In manual mode, a click on a message delivers it, and an open card shows the result. Returns whether this click did.
bool deliver_clicked(const std::optional<render::Target>& target, const ManualMode* manual, const ViewState& view_state,
                     Actions& actions) {
    if (manual == nullptr || !target || !std::holds_alternative<render::MessageTarget>(*target)) return false;
    for (std::size_t i = 0; i < manual->choices.size(); ++i) {
        if (target_of(manual->choices[i]) != *target) continue;
        for (Action& action : trigger_event(*manual, i, view_state))
            actions.push_back(std::move(action));
        if (view_state.open_message() != 0)
            actions.emplace_back(OpenMessage{std::get<render::MessageTarget>(*target).message});
        return true;
    }
    return false;
}

// If the world moves under a resting mouse, the item that appears there is not hovered until the mouse moves.
void update_stage_hover(const std::optional<render::Target>& target, const ViewState& view_state, bool has_key_focus,
                        Actions& actions) {
    const ImVec2 moved_by = ImGui::GetIO().MouseDelta;
    const bool moved = moved_by.x != 0 || moved_by.y != 0;
    const bool target_changed = target != view_state.hovered;
    if (moved) {
        const bool was_hovered_elsewhere = target && view_state.hovered_in != Picture::Stage;
        if (target_changed || was_hovered_elsewhere) actions.emplace_back(Hover{target});
    } else if (target_changed && view_state.hovered && !has_key_focus) {
        actions.emplace_back(Hover{});
    }
}

void select_clicked_target(const Pointer& pointer, const RunContext& context, Actions& actions) {
    const std::optional<render::Target>& target = pointer.target;
    const bool is_node = target && std::holds_alternative<render::NodeTarget>(*target);
    const bool is_entry = target && std::holds_alternative<render::EntryTarget>(*target);
    if (const auto* message = target ? std::get_if<render::MessageTarget>(&*target) : nullptr) {
        append(actions, Outcome{open_message(message->message, context.session, context.policy)});
    } else {
        actions.emplace_back(Select{.target = pointer.link ? std::nullopt : target, .opens_card = is_node || is_entry});
    }
}

void handle_stage_mouse(const Pointer& pointer, const RunContext& context, bool has_key_focus, const ManualMode* manual,
                        Actions& actions) {
    const ViewState& view_state = context.view_state;
    const std::optional<render::Target>& target = pointer.target;
    update_stage_hover(target, view_state, has_key_focus, actions);

    const auto* node = target ? std::get_if<render::NodeTarget>(&*target) : nullptr;
    if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) {
        // A modifier turns the left button into a drawing tool.
        if (ImGui::GetIO().KeyCtrl) return;
        if (ImGui::GetIO().KeyShift) {
            if (node != nullptr) actions.emplace_back(ToggleSelected{node->node});
            return;
        }
        const bool was_delivered = deliver_clicked(target, manual, view_state, actions);
        if (!was_delivered) select_clicked_target(pointer, context, actions);
    }
    if (ImGui::IsMouseClicked(ImGuiMouseButton_Right)) {
        // A node of a multiple selection keeps the selection: its menu is for all selected nodes.
        const bool in_multi_selection = node != nullptr && view_state.multi_selection.contains(node->node);
        if (target && !in_multi_selection) actions.emplace_back(Select{target});
        actions.emplace_back(OpenMenu{target});
    }
}

// Ctrl with the wheel, which is also how a pinch is reported, zooms in on the nearest node and out again.
void zoom_with_wheel(const render::Scene& scene, render::Point mouse, const ViewState& view_state, Actions& actions) {
    const float wheel = ImGui::GetIO().KeyCtrl ? ImGui::GetIO().MouseWheel : 0;
    if (wheel < 0 && view_state.zoomed_node) actions.emplace_back(ZoomToNode{});
    if (wheel <= 0 || view_state.zoomed_node) return;
    std::optional<raft::NodeId> nearest;
    float nearest_distance = 0;
    for (const render::HitArea& area : scene.hits) {
        const auto* node = std::get_if<render::NodeTarget>(&area.target);
        const float node_distance = render::distance(area.a, mouse);
        const bool is_node_disc = node != nullptr && !area.rect;
        if (!is_node_disc || (nearest && node_distance >= nearest_distance)) continue;
        nearest = node->node;
        nearest_distance = node_distance;
    }
    if (nearest) actions.emplace_back(ZoomToNode{nearest});
}

// Draws the card of the clicked item if it is open, and returns whether it did.
bool draw_card_if_open(const Style& style, const RunContext& context, const StageOnScreen& stage, Actions& actions) {
    const ViewState& view_state = context.view_state;
    const bool open =
        view_state.card_open && !context.window.overlays.menu_open && context.window.overlays.dialog == Dialog::None;
    if (!view_state.selected || !open) return false;
    const auto bounds = bounds_of(stage.scene, *view_state.selected);
    if (!bounds) return false;
    action_card(style, context, *view_state.selected, stage, *bounds, actions);
    return true;
}

render::View view_of_stage(const Style& style, const RunContext& context, const LessonFocus& focus,
                           const StagePlan& plan, const std::optional<ManualMode>& manual) {
    render::View view = view_for_layout(style, context, focus);
    if (context.data.comparison == nullptr) view.variables_before_step = context.data.variables_before_step;
    if (context.data.why != nullptr && context.data.why->answer) {
        for (const ReasonText& reason : context.data.why->answer->reasons)
            view.numbered.push_back(reason.target.value_or(render::TimeTarget{}));
    }
    if (context.data.caption != nullptr && context.data.comparison == nullptr)
        mark_subjects(view, *context.data.caption);
    // Highlight the target of the selected next event.
    if (manual && manual->selected_choice() != nullptr && !view.hovered)
        view.hovered = target_of(*manual->selected_choice());
    if (context.data.comparison != nullptr) {
        view.compared_with = &context.data.comparison->world;
        clear_foreign_message_highlights(Picture::Stage, context.view_state, view);
    }
    view.interactive = sim::Capabilities(context.world).accepts_inputs() && context.policy.controls_cluster;
    view.motion = context.session.motion();
    view.log_panel = plan.log_panel;
    view.violation_panel = plan.violation_panel;
    return view;
}

// Shows what a click on a link or on the heal button would do.
void preview_stage_click(const Style& style, const RunContext& context, const Pointer& pointer, render::Scene& scene) {
    const bool can_click = !ImGui::IsMouseDown(ImGuiMouseButton_Left) && ImGui::GetIO().KeyMods == 0 &&
                           context.view_state.line_tool == LineTool::None && style.touch_size <= 0;
    if (!can_click) return;
    if (pointer.link || pointer.on_heal_button) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
    if (pointer.link && context.view_state.hovered == pointer.target)
        draw_link_tool(style, context.world, *pointer.link, pointer.at, scene);
}

// Draws the action card, the tooltip and the context menu.
void draw_stage_popups(const Style& style, const RunContext& context, const StageOnScreen& stage,
                       const KeyboardTargets& keys, bool under_mouse, Actions& actions) {
    const ViewState& view_state = context.view_state;
    const bool dragging = ImGui::IsMouseDown(ImGuiMouseButton_Left);
    const bool has_card = draw_card_if_open(style, context, stage, actions);
    const bool shows_tooltip =
        (under_mouse || keys.focused) && !context.window.overlays.menu_open && !dragging && !has_card;
    if (view_state.hovered && view_state.hovered_for >= kHoverDelay && shows_tooltip) {
        position_tooltip(style, stage, keys, *view_state.hovered);
        // The fields of a message are on its card, where they cover no log.
        const bool is_message = std::holds_alternative<render::MessageTarget>(*view_state.hovered);
        fact_tooltip(style, *view_state.hovered, context.world, is_message ? FactDetail::Title : FactDetail::Values);
    }
    // The menu opens beside its target, unless it was requested in a list: then it opens there.
    const bool requested_here = under_mouse || view_state.keyboard_focus;
    if (context.requests.opens_menu && requested_here && view_state.menu && view_state.menu->target) {
        position_menu(style, stage, keys, *view_state.menu->target);
    }
    context_menu(style, context, actions);
}

} // namespace

render::View view_for_layout(const Style& style, const RunContent& context, const LessonFocus& focus) {
    render::View view = view_of(style, context.view_state, context.session.speed(), focus);
    view.violation = context.data.violation;
    add_message_card(view, context);
    return view;
}

StagePlan plan_stage(const Style& style, const RunContent& context, const LessonFocus& focus, const StageSpace& space) {
    render::View view = view_for_layout(style, context, focus);
    view.log_panel = {space.size.x, 0, space.log_panel_size.x, space.log_panel_size.y};
    view.violation_panel = {view.log_panel.x, view.log_panel.bottom(), view.log_panel.width, space.violation_height};
    const float top = std::min(space.top_margin, space.size.y / 2);
    return {.size = {space.size.x + space.log_panel_size.x, space.size.y},
            .log_panel = view.log_panel,
            .violation_panel = view.violation_panel,
            .areas = render::stage_areas(view, context.world.node_count(), {0, top, space.size.x, space.size.y - top})};
}

render::Scene stage(const Style& style, const RunContext& context, const LessonFocus& focus, const StagePlan& plan,
                    const StageMemory& memory, Actions& actions) {
    const ViewState& view_state = context.view_state;
    const sim::World& world = context.world;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const auto manual =
        context.policy.controls_cluster ? manual_mode_of(context.session, world, view_state) : std::nullopt;
    const render::View view = view_of_stage(style, context, focus, plan, manual);
    render::Scene scene = render::stage_scene_in(world, view, plan.areas, memory.layout_cache);
    const ImVec2 size = plan.size;

    const ImVec2 at = ImGui::GetIO().MousePos;
    const render::Point mouse{at.x - corner.x, at.y - corner.y};
    ImGui::InvisibleButton("###world", size, ImGuiButtonFlags_MouseButtonLeft | ImGuiButtonFlags_MouseButtonRight);
    const bool under_mouse = ImGui::IsItemHovered();
    const Pointer pointer = under_mouse ? pointer_at(style, context, view, scene, mouse) : Pointer{mouse};
    memory.gesture.update(style, world, mouse, scene, actions);
    preview_stage_click(style, context, pointer, scene);
    draw_held_requests(style, world, view_state.held_requests, scene);
    ImDrawList& draw_list = *ImGui::GetWindowDrawList();
    draw_list.PushClipRect(corner, {corner.x + size.x, corner.y + std::max(size.y, view.violation_panel.bottom())},
                           true);
    memory.painter.paint(scene, draw_list, style.fonts, {corner.x, corner.y});
    draw_list.PopClipRect();

    KeyboardTargets keys = view_state.keyboard_focus
                               ? navigate_scene(style, scene, {corner.x, corner.y}, view_state.hovered)
                               : KeyboardTargets{};
    if (const auto pressed = accessible_targets(style, scene, {corner.x, corner.y}, world, !context.session.playing()))
        keys.pressed = pressed;
    const bool has_key_focus = keys.focused.has_value();
    if (under_mouse) zoom_with_wheel(scene, mouse, view_state, actions);
    if (under_mouse && view_state.line_tool != LineTool::None && ImGui::IsMouseClicked(ImGuiMouseButton_Left)) {
        memory.gesture.begin(StageGesture::kind_of(view_state.line_tool), mouse,
                             view_state.line_tool == LineTool::Heal);
        actions.emplace_back(SetLineTool{});
    } else if (under_mouse && !memory.gesture.active()) {
        handle_stage_mouse(pointer, context, has_key_focus, manual ? &*manual : nullptr, actions);
        if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) begin_gesture(scene, world, pointer, memory.gesture);
    } else if (view_state.hovered && !has_key_focus) {
        actions.emplace_back(Hover{});
    }
    handle_stage_keys(keys, context, actions);
    message_card_buttons(style, context, scene.card, corner, actions);
    draw_stage_popups(style, context, StageOnScreen{scene, corner, size, plan.areas.whole.y}, keys, under_mouse,
                      actions);
    return scene;
}

} // namespace app
