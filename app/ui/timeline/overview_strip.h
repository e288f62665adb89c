// A strip below the timeline that shows the whole run. A click goes to that time.
#pragma once

#include <optional>

#include "app/actions/action.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"
#include "render/paint/paint_cache.h"

namespace app {

struct OverviewStripPlan {
    float height = 0;
};
// Returns nullopt if the window is too short, and during a lesson, a comparison or a presentation.
std::optional<OverviewStripPlan> plan_overview_strip(const Style& style, const PanelContext& context,
                                                     float window_height);

struct OverviewKey {
    history::Identity branch;
    sim::Time end = 0; // rounded to less than a pixel, like `known_until`
    sim::Time known_until = 0;
    std::size_t marks = 0; // including commits
    render::Rect rect;
    bool dark = false;

    friend bool operator==(const OverviewKey&, const OverviewKey&) = default;
};

// Fills the current ImGui window, which must be as wide as the timeline.
void overview_strip(const Style& style, const PanelContext& context, render::PaintCache<OverviewKey>& cache,
                    Actions& actions);

} // namespace app
