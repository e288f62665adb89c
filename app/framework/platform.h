// What the window or the web page can do for the program. Each function may be empty, except `film_kinds`.
#pragma once

#include <functional>
#include <optional>

#include "app/framework/user_files.h"
#include "app/system/media_writer.h"

namespace app {

struct ShareLink;

// Shows a link to the user for sharing. Its run is not packed yet.
using ShowShareLink = std::function<void(const ShareLink& link)>;

// Reads the clipboard asynchronously, on platforms that require it, and then opens the text. Returns false if ImGui
// already has the text.
using OpenClipboard = std::function<bool()>;

// Returns the film formats that the platform can record, or nullopt while a browser is still finding that out.
using ListFilmKinds = std::function<std::optional<FilmKinds>()>;

struct Platform {
    PngPainter paint_png = {};
    FilmWriterFactory film_writer_factory = {};
    ListFilmKinds film_kinds = all_film_kinds;
    OpenDesktopDialog open_desktop_dialog = {};
    ShowShareLink share = {};
    OpenClipboard open_clipboard = {};
    // Begins to fetch the file at blank_page_path(), where a browser does not have it from the start.
    std::function<void()> fetch_blank_page = {};
    bool downloads_files = false; // a saved file cannot be written again
    bool has_full_screen = true;
    bool has_reading_pages = false; // the folder reading/ beside the web page has the shipped lessons as HTML
    bool is_embedded = false;       // in a frame of another web page
};

} // namespace app
