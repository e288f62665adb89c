// Draws the timeline's marks with their labels.
#pragma once

#include <vector>

#include "render/timeline/canvas.h"

namespace render {

// The upper end of a line through the lanes at `x`, which stays below any label there.
float top_of_line(const TimelineCanvas& canvas, float x, const std::vector<Rect>& labels);

// Draws the marks for terms and leaders, faults and requests, bookmarks and alarms. Returns the rectangles of their
// labels.
std::vector<Rect> draw_marks(const TimelineCanvas& canvas);

} // namespace render
