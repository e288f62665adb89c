// Writes scenes as a standalone SVG file.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "render/scene/scene.h"

namespace render {

// Paints the scenes one after the other on `background`.
std::string to_svg(std::span<const Scene> scenes, Rect area, Color background);

// Escapes the text for use as XML or HTML content, or as an attribute value.
std::string escape_xml(std::string_view text);

// Returns "#rrggbb"; the alpha is left out.
std::string css_color(Color color);

} // namespace render
