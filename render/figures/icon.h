// Draws the program's icon.
#pragma once

#include "render/scene/scene.h"
#include "render/scene/theme.h"

namespace render {

// A leader that sends heartbeats to four followers, in a square of `size` pixels.
Scene icon(const Theme& theme, float size);

} // namespace render
