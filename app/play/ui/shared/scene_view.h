// Code shared by all views of a rendered scene: their settings, the hovered item and keyboard navigation.
#pragma once

#include <optional>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/lesson/lesson_focus.h"
#include "app/play/session/view_state.h"
#include "raft/sim/time.h"
#include "render/scene/scene.h"
#include "render/scene/view.h"

namespace app {

// The settings for rendering the run, on the stage and in the panels.
render::View view_of(const Style& style, const ViewState& view_state, double speed, const LessonFocus& focus = {});

// Updates the hovered item, which is highlighted in all views that show it. Every view except the stage calls this in
// each frame. `target` is the item under the mouse. If the view scrolls under a stationary mouse, the new item is not
// hovered until the mouse moves.
void update_hover(const ViewState& view_state, Picture picture, bool under_mouse,
                  const std::optional<render::Target>& target, Actions& actions);

// Removes the highlight of a message that belongs to another view. When two branches are compared, the same message
// number may denote different messages.
void clear_foreign_message_highlights(Picture picture, const ViewState& view_state, render::View& view);

struct KeyboardTargets {
    std::optional<render::Target> focused; // the item with the keyboard focus
    std::optional<render::Rect> rect;      // its rectangle on the screen
    std::optional<render::Target> pressed; // activated with Enter or Space
};

// Lets the keyboard focus and activate every item of a scene that reacts to the mouse. Call in the ImGui window that
// shows the scene, while keyboard navigation is on. `corner` is the scene's top left corner on the screen. Tab stops at
// every node, client, message and link, and at the newest entry of each log; the arrow keys also reach the other
// entries. `last` is the item that was focused in the last frame; if it no longer exists, the focus moves to the first
// item.
KeyboardTargets navigate_scene(const Style& style, const render::Scene& scene, render::Point corner,
                               const std::optional<render::Target>& last);

// The same for the marks on a timeline. The Tab key stops only at the mark nearest to `now`.
KeyboardTargets navigate_timeline(const Style& style, const render::Scene& scene, render::Point corner, sim::Time now);

// Offers the nodes, clients and links of a scene to screen readers as buttons, each with its facts. Messages are
// offered only while they stand still. Returns the one that is pressed.
std::optional<render::Target> accessible_targets(const Style& style, const render::Scene& scene, render::Point corner,
                                                 const sim::World& world, bool is_paused);

} // namespace app
