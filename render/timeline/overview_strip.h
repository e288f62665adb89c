// Draws the whole run as a thin strip: leaders, elections, faults and commits, and the part that the timeline shows.
#pragma once

#include <span>

#include "raft/sim/bookmark.h"
#include "render/scene/scene.h"
#include "render/scene/view.h"
#include "render/timeline/timeline.h"

namespace render {

struct OverviewStripOptions {
    sim::Time end = sim::kSecond; // the time at the right end; the left end is time 0
    sim::Time visible_from = 0;
    sim::Time visible_to = 0; // 0: the timeline is closed
    sim::Time now = 0;
    std::span<const sim::Bookmark> bookmarks{};
};

// Returns the lower layer of the strip: leaders, elections, faults and commits.
Scene overview_history_scene(const Timeline& timeline, const View& view, Rect area, sim::Time end);
// Returns the upper layer: the timeline's visible range, the playhead and the bookmarks.
Scene overview_position_scene(const Timeline& timeline, const View& view, Rect area,
                              const OverviewStripOptions& options);

// The part of the strip that the time axis covers.
Rect overview_strip_area(Rect area, float font_size);

} // namespace render
