// Draws commits and snapshots on the timeline's lanes.
#pragma once

#include "render/timeline/canvas.h"

namespace render {

// Draws a commit on the lane of the leader, and smaller marks where followers learn of it.
void draw_commits(const TimelineCanvas& canvas);

// Draws a small snapshot icon on a node's lane where it takes or installs a snapshot, as many as fit.
void draw_snapshots(const TimelineCanvas& canvas);

} // namespace render
