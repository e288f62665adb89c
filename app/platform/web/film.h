// Records films with the browser's MediaRecorder. It timestamps each picture on arrival, so recording takes as long as
// the film lasts.
#pragma once

#include "app/io/media_writer.h"

namespace app {

std::variant<std::unique_ptr<FilmWriter>, std::string> film_in_page(const FilmFormat& format);

// The file extension of the format that this browser records: ".mp4" or ".webm".
std::string film_extension_in_page();

} // namespace app
