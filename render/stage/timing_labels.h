// Labels for the nodes that have an election timeout of their own, and for the links that have a delay of their own.
#pragma once

#include "render/stage/canvas.h"

namespace render {

// Call it after the nodes have been drawn. A link's label is left out if there is no free space for it.
void draw_timing_labels(const StageCanvas& canvas);

} // namespace render
