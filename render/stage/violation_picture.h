// Draws a violated property on the stage: numbered marks on its two contradicting facts, and a caption that states
// them.
#pragma once

#include "render/geometry.h"
#include "render/scene.h"
#include "render/view.h"

namespace render {

// Returns the part of `area` above the caption. That is all of it if there is no violation, or no space for a caption.
Rect area_above_violation(const View& view, Rect area);

// Must be called when the scene is complete, because it finds the facts by their hit areas. `area` is the same as for
// area_above_violation().
void draw_violation(Scene& scene, const View& view, Rect area);

} // namespace render
