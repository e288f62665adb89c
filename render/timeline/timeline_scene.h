// Draws the timeline, a space-time diagram: a lane for each node with its roles, messages as arrows between the lanes
// (with a cross if lost), marks for terms, faults and commits, and the current time.
#pragma once

#include <span>
#include <vector>

#include "raft/sim/bookmark.h"
#include "raft/sim/time.h"
#include "render/scene/scene.h"
#include "render/scene/view.h"
#include "render/timeline/canvas.h"
#include "render/timeline/highlights.h"
#include "render/timeline/timeline.h"

namespace render {

// Options of the timeline that View does not contain.
struct TimelineOptions {
    MessageFilter filter{};
    std::span<const sim::Bookmark> bookmarks{};
    std::span<const Alarm> alarms{};
    std::span<const CausePoint> causes{};           // newest first; connected by a thin line
    std::span<const Occurrence> occurrences{};      // events to emphasise, such as those of one rule
    std::vector<TimelineItemArea>* items = nullptr; // if set, receives the areas that react to the mouse
};

// `from` and `to`: the times at the left and right end of the lanes; `now`: the current time.
Scene timeline_scene(const Timeline& timeline, const View& view, Rect area, sim::Time from, sim::Time to, sim::Time now,
                     const TimelineOptions& options = {});

// Returns the time at an x coordinate of the timeline, clamped to [from, to].
sim::Time time_at(float x, Rect area, float font_size, sim::Time from, sim::Time to);
// Returns the part of the area that contains the lanes, without their names.
Rect lanes_area(Rect area, float font_size);

} // namespace render
