#include "app/ui/stage/stage.h"

#include <algorithm>
#include <variant>

#include "app/commands/cluster_commands.h"
#include "app/commands/step_commands.h"
#include "app/panel_data/why_data.h"
#include "app/ui/shared/context_menus.h"
#include "app/ui/shared/fact_table.h"
#include "app/ui/shared/scene_view.h"
#include "app/ui/shared/widgets.h"
#include "app/ui/stage/action_card.h"
#include "app/ui/stage/context_menu.h"
#include "render/draw.h"
#include "render/scene.h"
#include "render/stage/gesture_picture.h"
#include "render/stage_scene.h"

namespace app {

StageGesture::Kind StageGesture::kind_of(LineTool tool) {
    if (tool == LineTool::None) return Kind::None;
    return tool == LineTool::Select ? Kind::Lasso : Kind::Slash;
}

void StageGesture::begin(Kind kind, render::Point at, bool restores) {
    kind_ = kind;
    restores_ = restores;
    path_ = {at};
}

// Returns whether the mouse has moved far enough for a line. If not, the user only clicked.
bool StageGesture::is_drag(const Style& style) const {
    return std::ranges::any_of(path_,
                               [&](render::Point p) { return render::distance(p, path_.front()) > style.em * 0.4F; });
}

void StageGesture::update(const Style& style, const sim::World& world, render::Point mouse, render::Scene& scene,
                          Actions& actions) {
    if (!active()) return;
    if (ImGui::IsKeyPressed(ImGuiKey_Escape, false)) {
        kind_ = Kind::None;
        return;
    }
    if (render::distance(mouse, path_.back()) > 1) path_.push_back(mouse);
    const bool released = !ImGui::IsMouseDown(ImGuiMouseButton_Left);
    if (is_drag(style)) {
        if (kind_ == Kind::Slash) update_slash(style, world, released, scene, actions);
        if (kind_ == Kind::Lasso) update_lasso(style, released, scene, actions);
    }
    if (released) kind_ = Kind::None;
}

// A straight line from the first point to the mouse.
void StageGesture::update_slash(const Style& style, const sim::World& world, bool released, render::Scene& scene,
                                Actions& actions) const {
    const bool restoring = restores_ || ImGui::GetIO().KeyShift;
    const render::Point from = path_.front();
    const render::Point to = path_.back();
    std::vector<render::LinkTarget> links = render::links_crossed(scene, from, to);
    std::erase_if(links, [&](const render::LinkTarget& link) {
        return link_state(world, link.from, link.to) == (restoring ? LinkState::Intact : LinkState::Cut);
    });
    if (!released) return render::draw_slash(scene, {style.theme, style.em}, from, to, links, restoring);
    if (links.empty()) {
        actions.emplace_back(ShowNotice{{.key = restoring ? "gesture.mends_none" : "gesture.cuts_none", .values = {}}});
        return;
    }
    std::vector<sim::Input> inputs;
    for (const render::LinkTarget& link : links) {
        if (restoring) {
            inputs.emplace_back(sim::RestoreLink{link.from, link.to, true});
        } else {
            inputs.emplace_back(sim::Cut{link.from, link.to, true});
        }
    }
    actions.emplace_back(ApplyInputs{std::move(inputs)});
}

void StageGesture::update_lasso(const Style& style, bool released, render::Scene& scene, Actions& actions) const {
    const raft::NodeSet nodes = render::nodes_within(scene, path_);
    if (!released) return render::draw_lasso(scene, {style.theme, style.em}, path_, nodes);
    if (!nodes.empty()) actions.emplace_back(SelectNodes{nodes});
}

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
    const auto node = entry == nullptr ? scene.hits.end()
                                       : std::ranges::find(scene.hits, render::Target(render::NodeTarget{entry->node}),
                                                           &render::HitArea::target);
    return node == scene.hits.end() ? bounds_of(*last) : render::bounding_rect(bounds_of(*last), bounds_of(*node));
}

// Positions the next menu beside a target. A link is too long for that, so its menu opens at the mouse.
void position_menu(const Style& style, const StageOnScreen& stage, const KeyboardTargets& keys,
                   const render::Target& target) {
    if (keys.focused == target && keys.rect) return set_next_window_beside(style, *keys.rect);
    const auto bounds = bounds_of(stage.scene, target);
    if (!bounds || std::holds_alternative<render::LinkTarget>(target)) return;
    const ImVec2 corner = stage.corner;
    set_next_window_beside(style, {corner.x + bounds->x, corner.y + bounds->y, bounds->width, bounds->height});
}

// The same for a tooltip, which also avoids other nodes.
void position_tooltip(const Style& style, const StageOnScreen& stage, const KeyboardTargets& keys,
                      const render::Target& target) {
    const auto bounds = bounds_of(stage.scene, target);
    const bool is_anchored = bounds && keys.focused != target && !std::holds_alternative<render::LinkTarget>(target);
    if (!is_anchored) return position_menu(style, stage, keys, target);
    position_next_window(style, stage, *bounds, "##Tooltip_00"); // the name is Dear ImGui's
}

// With keyboard navigation, the focused item counts as hovered. Enter opens its menu, or chooses it if it answers a
// lesson's question.
void handle_keys(const KeyboardTargets& keys, const PanelContext& context, Actions& actions) {
    if (keys.focused && keys.focused != context.view_state.hovered) actions.emplace_back(Hover{keys.focused});
    if (keys.focused && menu_key_pressed()) actions.emplace_back(OpenMenu{keys.focused});
    if (!keys.pressed) return;
    // A node of a multiple selection keeps the selection: its menu is for all selected nodes.
    const auto* node = std::get_if<render::NodeTarget>(&*keys.pressed);
    if (node == nullptr || !context.view_state.multi_selection.contains(node->node))
        actions.emplace_back(Select{keys.pressed});
    const bool is_answer = context.lesson != nullptr && context.lesson->is_asking() &&
                           choice_at(*context.lesson->content().question, *keys.pressed).has_value();
    if (!is_answer) actions.emplace_back(OpenMenu{*keys.pressed});
}

// Returns the input for a double click on a link. Near an end it cuts or restores the direction away from that end; in
// the middle, both directions.
sim::Input link_change_at(const render::Scene& scene, render::Point mouse, const sim::World& world,
                          const render::LinkTarget& link) {
    constexpr float kEndFraction = 0.28F;
    const float fraction = render::fraction_along_link(scene, link, mouse);
    if (fraction < kEndFraction) return toggle_link_one_way(world, link.from, link.to);
    if (fraction > 1 - kEndFraction) return toggle_link_one_way(world, link.to, link.from);
    return toggle_link(world, link.from, link.to);
}

// The gesture that a mouse press begins. Ctrl draws a line through links, wherever it begins. Shift draws a lasso,
// unless it begins on a node, which it adds to the selection.
StageGesture::Kind gesture_at(const render::Scene& scene, render::Point mouse) {
    if (!ImGui::IsMouseClicked(ImGuiMouseButton_Left)) return StageGesture::Kind::None;
    if (ImGui::GetIO().KeyCtrl) return StageGesture::Kind::Slash;
    if (!ImGui::GetIO().KeyShift) return StageGesture::Kind::None;
    const auto target = render::hit_test(scene, mouse);
    const bool on_node = target && std::holds_alternative<render::NodeTarget>(*target);
    return on_node ? StageGesture::Kind::None : StageGesture::Kind::Lasso;
}

// In manual mode, a click on a message delivers it.
bool deliver_clicked(const std::optional<render::Target>& target, const ManualMode* manual, const ViewState& view_state,
                     Actions& actions) {
    if (manual == nullptr || !target || !std::holds_alternative<render::MessageTarget>(*target)) return false;
    for (std::size_t i = 0; i < manual->choices.size(); ++i) {
        if (target_of(manual->choices[i]) != *target) continue;
        for (Action& action : trigger_event(*manual, i, view_state))
            actions.push_back(std::move(action));
        return true;
    }
    return false;
}

void handle_mouse(const render::Scene& scene, render::Point mouse, const PanelContext& context, bool has_key_focus,
                  const ManualMode* manual, float touch_size, Actions& actions) {
    const ViewState& view_state = context.view_state;
    const auto target = render::hit_test(scene, mouse, touch_size);
    // If the world moves under a resting mouse, the item that appears there is not hovered until the mouse moves.
    const ImVec2 moved_by = ImGui::GetIO().MouseDelta;
    const bool moved = moved_by.x != 0 || moved_by.y != 0;
    const bool hovered_elsewhere = moved && target && view_state.hovered_in != Picture::Stage;
    if (hovered_elsewhere || (target != view_state.hovered && (moved || (view_state.hovered && !has_key_focus)))) {
        actions.emplace_back(Hover{moved ? target : std::nullopt});
    }

    const auto* node = target ? std::get_if<render::NodeTarget>(&*target) : nullptr;
    // A modifier turns the left button into a drawing tool.
    const bool drawing = ImGui::GetIO().KeyShift || ImGui::GetIO().KeyCtrl;
    if (drawing && ImGui::IsMouseClicked(ImGuiMouseButton_Left)) {
        if (node != nullptr && !ImGui::GetIO().KeyCtrl) actions.emplace_back(ToggleSelected{node->node});
        return;
    }
    if (ImGui::IsMouseClicked(ImGuiMouseButton_Left) && !deliver_clicked(target, manual, view_state, actions)) {
        const bool is_message = target && std::holds_alternative<render::MessageTarget>(*target);
        const bool is_entry = target && std::holds_alternative<render::EntryTarget>(*target);
        actions.emplace_back(Select{.target = target, .opens_card = node != nullptr || is_entry || is_message});
        // Pause, or the message would arrive before the user has read its card.
        if (is_message && context.session.playing() && !context.lesson_in_control())
            actions.emplace_back(PlayOrPause{});
    }
    if (!target && ImGui::IsMouseClicked(ImGuiMouseButton_Right)) actions.emplace_back(OpenMenu{});
    if (!target) return;
    if (ImGui::IsMouseClicked(ImGuiMouseButton_Right)) {
        // A node of a multiple selection keeps the selection: its menu is for all selected nodes.
        const bool in_multi_selection = node != nullptr && view_state.multi_selection.contains(node->node);
        if (!in_multi_selection) actions.emplace_back(Select{target});
        actions.emplace_back(OpenMenu{*target});
    }
    if (drawing || !ImGui::IsMouseDoubleClicked(ImGuiMouseButton_Left)) return;
    if (const auto* link = std::get_if<render::LinkTarget>(&*target)) {
        actions.emplace_back(ApplyInputs{link_change_at(scene, mouse, context.world, *link)});
    }
    if (node != nullptr) actions.emplace_back(ZoomToNode{node->node});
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
        if (node == nullptr || area.rect || (nearest && node_distance >= nearest_distance)) continue;
        nearest = node->node;
        nearest_distance = node_distance;
    }
    if (nearest) actions.emplace_back(ZoomToNode{nearest});
}

// Draws the card of the clicked item if it is open, and returns whether it did.
bool draw_card_if_open(const Style& style, const PanelContext& context, const StageOnScreen& stage, Actions& actions) {
    const ViewState& view_state = context.view_state;
    const bool open = view_state.card_open && !view_state.menu_open && view_state.dialog == Dialog::None;
    if (!view_state.selected || !open) return false;
    const auto bounds = bounds_of(stage.scene, *view_state.selected);
    if (!bounds) return false;
    action_card(style, context, *view_state.selected, stage, *bounds, actions);
    return true;
}

} // namespace

render::Scene stage(const Style& style, const PanelContext& context, const LessonFocus& focus, ImVec2 size,
                    float top_margin, const StageMemory& memory, Actions& actions) {
    const ViewState& view_state = context.view_state;
    const sim::World& world = context.world;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const auto manual = context.lesson_in_control() ? std::nullopt : manual_mode_of(context.session, world, view_state);
    render::View view = view_of(style, view_state, context.session.speed(), focus);
    view.violation = context.data.violation;
    if (context.data.why != nullptr && context.data.why->answer) {
        for (const ReasonText& reason : context.data.why->answer->reasons)
            view.numbered.push_back(reason.target.value_or(render::TimeTarget{}));
    }
    // Highlight the target of the selected next event.
    if (manual && manual->selected_choice() != nullptr && !view.hovered)
        view.hovered = target_of(*manual->selected_choice());
    if (context.data.comparison != nullptr) {
        view.compared_with = &context.data.comparison->world;
        clear_foreign_message_highlights(Picture::Stage, view_state, view);
    }
    const float top = std::min(top_margin, size.y / 2);
    render::Scene scene = render::stage_scene(world, view, {0, top, size.x, size.y - top}, memory.layout_cache);

    const ImVec2 at = ImGui::GetIO().MousePos;
    const render::Point mouse{at.x - corner.x, at.y - corner.y};
    memory.gesture.update(style, world, mouse, scene, actions);
    ImDrawList& draw_list = *ImGui::GetWindowDrawList();
    draw_list.PushClipRect(corner, {corner.x + size.x, corner.y + size.y}, true);
    render::paint(scene, draw_list, style.fonts, {corner.x, corner.y});
    draw_list.PopClipRect();

    ImGui::InvisibleButton("###world", size, ImGuiButtonFlags_MouseButtonLeft | ImGuiButtonFlags_MouseButtonRight);
    const bool under_mouse = ImGui::IsItemHovered();
    const KeyboardTargets keys = view_state.keyboard_focus
                                     ? navigate_scene(style, scene, {corner.x, corner.y}, view_state.hovered)
                                     : KeyboardTargets{};
    const bool has_key_focus = keys.focused.has_value();
    if (under_mouse) zoom_with_wheel(scene, mouse, view_state, actions);
    if (under_mouse && view_state.line_tool != LineTool::None && ImGui::IsMouseClicked(ImGuiMouseButton_Left)) {
        memory.gesture.begin(StageGesture::kind_of(view_state.line_tool), mouse,
                             view_state.line_tool == LineTool::Heal);
        actions.emplace_back(SetLineTool{});
    } else if (under_mouse && !memory.gesture.active()) {
        handle_mouse(scene, mouse, context, has_key_focus, manual ? &*manual : nullptr, style.touch_size, actions);
        if (const auto kind = gesture_at(scene, mouse); kind != StageGesture::Kind::None) {
            memory.gesture.begin(kind, mouse);
        }
    } else if (view_state.hovered && !has_key_focus) {
        actions.emplace_back(Hover{});
    }
    handle_keys(keys, context, actions);
    const bool dragging = ImGui::IsMouseDown(ImGuiMouseButton_Left);
    const StageOnScreen on_screen{scene, corner, size};
    const bool has_card = draw_card_if_open(style, context, on_screen, actions);
    const bool shows_tooltip = (under_mouse || has_key_focus) && !view_state.menu_open && !dragging && !has_card;
    if (view_state.hovered && view_state.hovered_for >= kHoverDelay && shows_tooltip) {
        position_tooltip(style, on_screen, keys, *view_state.hovered);
        fact_tooltip(style, *view_state.hovered, world);
    }
    // The menu opens beside its target, unless it was requested in a list: then it opens there.
    const bool requested_here = under_mouse || view_state.keyboard_focus;
    if (view_state.menu_requested && requested_here && view_state.menu && view_state.menu->target) {
        position_menu(style, on_screen, keys, *view_state.menu->target);
    }
    context_menu(style, context, actions);
    return scene;
}

} // namespace app
