// The notes of a lesson: boxes that appear one by one, as a checklist or with arrows between them.
#pragma once

#include "render/scene/scene.h"
#include "render/scene/view.h"

namespace render {

// The width in em of a column for the notes.
inline constexpr float kNotesWidth = 21;

// Draws View::notes, unless the area is empty. If they do not fit, their text gets smaller.
void draw_notes(Scene& scene, const View& view, Rect area);

} // namespace render
