// The bar at the bottom of a run: playback, the speed with its menu, the whole run, and the buttons for the logs and
// the timeline.
#pragma once

#include "app/play/ui/timeline/overview_bar.h"

namespace app {

struct TimeBarPlan {
    float height = 0;
    bool offers_timeline = false; // the user may open or close the timeline, and it would fit
    bool shows_timeline = false;
};

TimeBarPlan plan_time_bar(const Style& style, bool offers_timeline, bool shows_timeline);
// Fills the current ImGui window.
void time_bar(const Style& style, const RunContext& context, const TimeBarPlan& plan,
              render::PaintCache<OverviewKey>& cache, Actions& actions);
// Adds the rows of the menu that the speed button opens.
void playback_items(const Style& style, const RunContext& context, Actions& actions);

} // namespace app
