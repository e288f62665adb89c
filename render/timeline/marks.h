// Draws the timeline's marks with their labels, and its commits and snapshots.
#pragma once

#include <vector>

#include "render/timeline/canvas.h"

namespace render {

// The upper end of a line through the lanes at `x`, which stays below any label there.
float top_of_line(const TimelineCanvas& canvas, float x, const std::vector<Rect>& labels);

// Draws the marks for terms and leaders, faults and requests, bookmarks and alarms. Returns the rectangles of their
// labels.
std::vector<Rect> draw_marks(const TimelineCanvas& canvas);

// Draws a commit on the lane of the leader, and smaller marks where followers learn of it.
void draw_commits(const TimelineCanvas& canvas);

// Draws a small snapshot icon on a node's lane where it takes or installs a snapshot, as many as fit.
void draw_snapshots(const TimelineCanvas& canvas);

} // namespace render
