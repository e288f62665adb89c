// Uses the browser's fonts for characters that the program's fonts lack. Such characters may occur in a scenario or in
// a client's value.
#pragma once

#include "render/paint/paint.h"

namespace app {

// Adds the browser's glyphs to each font as a fallback.
void add_browser_glyphs(const render::PaintFonts& fonts);

} // namespace app
