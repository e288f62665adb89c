// Draws the lease of each leader as a bar beside it, which runs down until a majority's replies renew the lease.
#pragma once

#include <vector>

#include "render/stage/canvas.h"
#include "render/stage/partition_picture.h"

namespace render {

// Draws nothing unless the cluster reads by lease. A lease that lasts although a later term has a leader is drawn in
// the colour of trouble. The bars avoid `partition_lines`, and links if they can.
void draw_leases(const StageCanvas& canvas, const std::vector<Curve>& partition_lines);

} // namespace render
