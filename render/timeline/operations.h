// Draws the clients' requests below the lanes, with a row for each client and a bar from each request to its reply.
// Operations whose bars overlap may take effect in either order. If space is tight, the bars of a row merge; if there
// are too many clients, a single graph shows how many of them are waiting.
#pragma once

#include "render/timeline/canvas.h"

namespace render {

// The height that this needs; 0 if no client has sent a request, or if the lanes would become too narrow.
float height_of_operations(const TimelineCanvas& canvas);

// Draws into the space that TimelineCanvas::operations_height reserves.
void draw_operations(const TimelineCanvas& canvas);

} // namespace render
