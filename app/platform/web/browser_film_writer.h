// Records films in the page: paints the pictures and passes them to film.js, which encodes and downloads them.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <variant>

#include "app/system/media_writer.h"

namespace app {

std::variant<std::unique_ptr<FilmWriter>, std::string> film_in_page(const FilmFormat& format);

// The formats that this browser can record. The first call asks it, and the result is nullopt until it answers.
std::optional<FilmKinds> film_kinds_in_page();

} // namespace app
