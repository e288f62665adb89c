// A strip below the timeline that shows the whole run. A click goes to that time.
#pragma once

#include <optional>

#include "app/actions/action.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"

namespace app {

struct OverviewStripPlan {
    float height = 0;
};
// Returns nullopt if the window is too short, and during a lesson, a comparison or a presentation.
std::optional<OverviewStripPlan> plan_overview_strip(const Style& style, const PanelContext& context,
                                                     float window_height);

// Fills the current ImGui window, which must be as wide as the timeline.
void overview_strip(const Style& style, const PanelContext& context, Actions& actions);

} // namespace app
