// Records films on the desktop: paints the pictures and encodes them with ffmpeg.
#pragma once

#include <memory>
#include <string>
#include <variant>

#include "app/system/media_writer.h"

namespace app {

// Records in the current OpenGL context, which is that of the window.
std::variant<std::unique_ptr<FilmWriter>, std::string> film_in_window(const FilmFormat& format);

// Records without a window, in a separate offscreen context.
std::variant<std::unique_ptr<FilmWriter>, std::string> film_offscreen(const FilmFormat& format);

} // namespace app
