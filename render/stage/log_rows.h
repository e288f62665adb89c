// Draws the logs in rows, one below the other, with a column for each index. This is for small stages, where the logs
// do not fit beside the nodes.
#pragma once

#include "render/stage/canvas.h"

namespace render {

// Returns the height in em.
float log_rows_height(int nodes);

// Draws into StageLayout::log_rows.
void draw_log_rows(const StageCanvas& canvas);

} // namespace render
