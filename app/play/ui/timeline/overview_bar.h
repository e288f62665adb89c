// The strip in the time bar that shows the whole run. A click goes to that time.
#pragma once

#include <optional>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"
#include "render/paint/paint_cache.h"

namespace app {

// The history in the strip is painted again only when this key changes.
struct OverviewKey {
    history::Identity branch;
    sim::Time end = 0; // rounded to less than a pixel, like `known_until`
    sim::Time known_until = 0;
    std::size_t marks = 0; // the number of marks and commits
    render::Rect rect;
    bool dark = false;
    const render::Catalog* catalog = nullptr;

    friend bool operator==(const OverviewKey&, const OverviewKey&) = default;
};

// Draws at ImGui's cursor. If the timeline is open, the strip marks the part that it shows.
void overview_strip(const Style& style, const RunContext& context, ImVec2 size, bool shows_timeline,
                    render::PaintCache<OverviewKey>& cache, Actions& actions);

} // namespace app
