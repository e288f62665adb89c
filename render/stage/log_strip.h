// Draws a node's log in its label: the entries, those that it has just lost, their indexes, and the leader's tally.
#pragma once

#include "render/stage/canvas.h"

namespace render {

void draw_log(const StageCanvas& canvas, raft::NodeId node);

} // namespace render
