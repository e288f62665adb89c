// The bars below the top bar of a run: the key display, the hint for keyboard navigation, and manual mode.
#pragma once

#include <string>

#include "app/framework/ui/style.h"
#include "app/play/commands/step_commands.h"
#include "app/play/session/view_state.h"

namespace app {

// A presentation aid: the bar that shows the last key pressed and what it does.
struct KeyDisplayPlan {
    float height = 0;
};
KeyDisplayPlan plan_key_display(const Style& style);

// Fills the current window.
void key_display(const Style& style, const KeyDisplayPlan& plan, const ViewState& view_state);

// The bar that is shown during keyboard navigation. It lists the keys that move the focus and that end the navigation.
struct KeyboardHintPlan {
    float height = 0;
    std::string text; // shortened to fit
};
KeyboardHintPlan plan_keyboard_hint(const Style& style, float width);

// Fills the current window.
void keyboard_hint(const Style& style, const KeyboardHintPlan& plan);

// The manual mode bar. It says that time waits for the user, what happens next, and which keys to press.
struct ManualModeBarPlan {
    float height = 0;
    std::string title; // "Time waits for you"
    std::string hints; // what the keys do, shortened to fit
};
ManualModeBarPlan plan_manual_mode_bar(const Style& style, const ManualMode& manual, const sim::World& world,
                                       float width);

// Fills the current window.
void manual_mode_bar(const Style& style, const ManualModeBarPlan& plan);

} // namespace app
