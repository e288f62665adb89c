// Draws the messages in flight and their labels.
#pragma once

#include <vector>

#include "render/stage/canvas.h"
#include "render/stage/message_positions.h"

namespace render {

// Draws messages in flight in the colour of the sender's role. Requests are filled, replies are hollow with ✓ or ✕,
// heartbeats are smaller. A message that carries entries looks like them. Lost messages fade and end in a cross.
void draw_messages(const StageCanvas& canvas, const std::vector<MessagePosition>& messages);

} // namespace render
