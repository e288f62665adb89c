// The timeline panel: events and messages over time, and the playhead.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/panel_data/timeline_card_data.h"
#include "app/play/session/session.h"
#include "app/play/session/view_state.h"
#include "app/play/ui/shared/run_context.h"
#include "app/play/ui/timeline/timeline_mouse.h"
#include "render/scene/geometry.h"

namespace app {

// The preferred height for the lanes, limited by the window's height.
struct TimelinePlan {
    float height = 0;
    int count = 1; // number of stacked timelines: one, or up to two while branches are compared
};
TimelinePlan plan_timeline(const Style& style, int nodes, float window_height);

// The additional height for the line that describes the message filter; 0 if no filter is active.
float filter_height(const Style& style, const ViewState& view_state);

// Fills the current ImGui window. Shows a hint until the first event.
void timeline(const Style& style, const RunContext& context, TimelineState& state, Actions& actions);

// Plans two stacked timelines, or only the first one if both would make the stages too small. The height is 0 if there
// is not enough space for even one.
TimelinePlan plan_comparison_timelines(const Style& style, int nodes, float height);
// Draws the timeline of the current branch, and below it that of the other branch. The part that both have in common is
// dimmed.
void comparison_timelines(const Style& style, const RunContext& context, const TimelinePlan& plan, TimelineState& state,
                          Actions& actions);

} // namespace app
