// The toolbar: title, playback buttons, speed, time and menus.
#pragma once

#include "app/actions/action.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"

namespace app {

// Menu items for the speed, start, end, undo and stepping, for windows whose toolbar is too narrow for those controls.
void playback_items(const Style& style, const PanelContext& context, Actions& actions);

// The widths of the toolbar's parts, from left to right. If not all of them fit, the least important ones get 0. The
// playback buttons and the menus are always present.
struct ToolbarPlan {
    float height = 0;
    bool use_combined_menu = false; // instead of separate menus

    float product_name = 0;
    float title = 0;
    float playback = 0;
    bool has_end_buttons = true; // the buttons that go to the start and to the end
    float step_menu = 0;         // the menu beside the step button
    float speed_label = 0;
    float slider = 0;
    float speed_value = 0;
    float time = 0;
    float seed = 0;
    float menus = 0;
    float gap = 0; // between the four groups

    float total() const {
        return product_name + title + playback + step_menu + speed_label + slider + speed_value + time + seed + menus;
    }
};

// Returns the x coordinate at which the playback buttons end.
float playback_buttons_right(const Style& style, const ToolbarPlan& plan);

ToolbarPlan plan_toolbar(const Style& style, const PanelContext& context, float width);

// Fills the current window, which has the planned width and height.
void toolbar(const Style& style, const PanelContext& context, const ToolbarPlan& plan, Actions& actions);

} // namespace app
