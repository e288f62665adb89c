// Tells the page's script (fields.js) where the program's text fields are, so that the browser edits them.
#pragma once

#include <span>

#include "app/framework/ui/input_text.h"
#include "app/framework/ui/style.h"

namespace app {

// Gives the browser the program's fonts, so that a text keeps its look when the user begins to edit it.
void share_fonts_with_fields();

// Call after each frame. `is_settled` says that the program has taken in all input and all edits.
void show_fields(std::span<const NativeField> fields, const render::PaintFonts& paint_fonts, bool is_settled);

// Scrolls the window of the active field until it shows this part of the canvas.
void reveal_in_active_field(const ImRect& rect);

} // namespace app
