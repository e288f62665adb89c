// The panel on the right side, with its tabs.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"
#include "app/play/ui/shared/safety_summary.h"
#include "app/play/ui/shared/tab_bar.h"
#include "app/play/ui/side_panel/code_tab.h"
#include "app/play/ui/side_panel/events_tab.h"

namespace app {

// The layout from top to bottom: the tab bar, the content of the current tab, and the summary of the safety properties.
// A panel that a lesson has opened has only the content.
struct SidePanelPlan {
    TabSet tabs;
    Tab current_tab{};
    float width = 0;
    float margin = 0; // left and right
    float tabs_top = 0;
    float tabs_height = 0;
    float close_button_width = 0; // 0 if the panel cannot be closed
    float footer_height = 0;      // of the summary with its margins; 0 if there is no summary
};

// On a phone the panel takes the whole width of the window. It is wider if it shares its column with the table of logs.
float side_panel_width(const Style& style, float window_width, bool has_log_table = false);

// `tabs` must not be empty. If the selected tab is not among them, another one is shown. `width` is the width of the
// panel.
SidePanelPlan plan_side_panel(const Style& style, TabSet tabs, const RunContent& context, float width,
                              const PanelPlacement& panels);

// State of the tabs that is kept between frames.
struct SidePanelMemory {
    EventList events;
    CodeTab code;
};

// Fills the current ImGui window, which must have the planned width. Set `highlighted` if a lesson points at the panel;
// the Node tab then shows the leader by default.
void side_panel(const Style& style, const RunContext& context, const SidePanelPlan& plan, SidePanelMemory& memory,
                bool highlighted, Actions& actions);

} // namespace app
