// Draws the marks on the timeline: terms and leaders, faults and requests, bookmarks and alarms; commits and snapshots.
#pragma once

#include <vector>

#include "render/timeline/canvas.h"

namespace render {

// Returns the places of the marks' text.
std::vector<Rect> draw_marks(const TimelineCanvas& canvas);

// Draws a commit on the lane of the leader, and smaller marks where followers learn of it.
void draw_commits(const TimelineCanvas& canvas);

// Draws a small pile on the lane of a node where it takes or installs a snapshot, as far as there is room.
void draw_snapshots(const TimelineCanvas& canvas);

} // namespace render
