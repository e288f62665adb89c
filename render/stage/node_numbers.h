// Draws the two numbers of a node in its circle, in the same size: its term, on a plate in the colour of the entries of
// that term, and the value of its state machine.
#pragma once

#include "render/stage/canvas.h"

namespace render {

// If the names of the numbers do not fit in the circle, the term is written as "t2". When a value without a term beside
// it has just changed, the old value is shown before it for a short time. A stopped node shows the term on its disk,
// and a cross instead of a value.
void draw_term_and_value(const StageCanvas& canvas, raft::NodeId node);

} // namespace render
