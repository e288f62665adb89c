// Draws the leaders' leases on the timeline.
#pragma once

#include "render/timeline/canvas.h"

namespace render {

// Draws a band behind a leader's lane while it holds a lease. Where a lease overlaps the term of a later leader, the
// band has the colour of trouble and extends to that leader's lane.
void draw_lease_bands(const TimelineCanvas& canvas);

} // namespace render
