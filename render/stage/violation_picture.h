// Draws a violated property on the stage: numbered marks on its two contradicting facts, and a caption that states
// them.
#pragma once

#include "render/scene/geometry.h"
#include "render/scene/scene.h"
#include "render/scene/view.h"

namespace render {

// Returns the height in pixels that the caption needs. It is 0 if there is no violation, or its title is too wide.
float violation_height(const View& view, float width);

// Returns the strip at the bottom of `area` that the caption takes. Its height is 0 if there is no caption, or if that
// would take too much of the area.
Rect violation_strip(const View& view, Rect area);

// Must be called when the scene is complete, because it finds the facts by their hit areas. The caption is drawn at the
// bottom of `strip`, unless that is empty.
void draw_violation(Scene& scene, const View& view, Rect strip);

} // namespace render
