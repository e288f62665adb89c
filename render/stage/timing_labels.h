// Labels for the nodes that have an election timeout of their own, and for the links that have a delay of their own.
#pragma once

#include "render/stage/canvas.h"

namespace render {

// Call both after the nodes have been drawn.
void draw_timeout_labels(const StageCanvas& canvas);
// Takes the space for the labels of the links, and draws the lines that lead to them. Returns the labels, which belong
// on top of the messages. One is left out if there is no free space for it.
Scene place_delay_labels(const StageCanvas& canvas);

} // namespace render
