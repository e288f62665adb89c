// Draws the inside of a node, from top to bottom: its name, its term, the value of its state machine, and its ballot.
#pragma once

#include "render/scene/symbols.h"
#include "render/stage/canvas.h"

namespace render {

// In a small circle the words become "t2" and "= 5", and then the value is left out, unless it is highlighted. A
// stopped node shows the term on its disk, and a cross instead of a value.
void draw_node_face(const StageCanvas& canvas, const NodeSymbol& node);

} // namespace render
