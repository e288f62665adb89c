// Draws the lease of each leader as a bar above the nodes, which runs down until a majority's replies renew the lease.
// The bars begin at the same edge and have the same scale of time, so that their lengths can be compared.
#pragma once

#include "render/stage/canvas.h"

namespace render {

// Returns the height in pixels that the bars need: 0 unless the cluster reads by lease.
float leases_height(const sim::World& world, const View& view);

// A lease that lasts although a later term has a leader is drawn in the colour of trouble.
void draw_leases(const StageCanvas& canvas, Rect area);

} // namespace render
