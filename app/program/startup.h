// The program's initial state: the user's settings and files, and the request from the command line or the web page.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <variant>

#include "app/framework/action.h"
#include "app/framework/share_link.h"
#include "app/framework/startup_request.h"
#include "app/framework/text/languages.h"
#include "app/framework/user_files.h"
#include "app/framework/user_settings.h"
#include "app/system/file_system.h"
#include "app/system/media_writer.h"
#include "raft/file/scenario/scenario.h"
#include "raft/lesson/compile.h"

namespace app {

// Shows a link to the user for sharing. Its run is not packed yet.
using ShowShareLink = std::function<void(const ShareLink& link)>;

// Reads the clipboard asynchronously, on platforms that require it, and then opens the text. Returns false if ImGui
// already has the text.
using OpenClipboard = std::function<bool()>;

// Returns the film formats that the platform can record, or nullopt while a browser is still finding that out.
using ListFilmKinds = std::function<std::optional<FilmKinds>()>;

struct Startup {
    std::filesystem::path assets;
    Languages languages;
    UserFolders folders;
    Settings settings;
    std::string file;                           // the path of the scenario or lesson; may be empty
    file::Scenario scenario;                    // begins to play at once
    bool offers_last_run = true;                // false if the command line names a file
    PngPainter paint_png;                       // for PNG exports; may be empty
    FilmWriterFactory film_writer_factory = {}; // may be empty
    ListFilmKinds film_kinds = all_film_kinds;
    OpenDesktopDialog open_desktop_dialog = {}; // shows the desktop's file dialogs; may be empty
    ShowShareLink share = {};                   // shows a link for sharing; may be empty
    OpenClipboard open_clipboard = {};          // may be empty
    // Begins to fetch the file at blank_page_path(), where a browser does not have it from the start. May be empty.
    std::function<void()> fetch_blank_page = {};
    bool downloads_files = false;   // files are downloaded: a saved file cannot be written again
    bool lacks_user_folder = false; // the system names no folder in which work could be stored
    bool may_resume = false;        // nothing in particular was asked for; see Feature::resume
    bool has_full_screen = true;
    bool has_reading_pages = false; // the folder reading/ beside the web page has the shipped lessons as HTML
    bool is_embedded = false;       // in a frame of another web page
    std::string page = {};          // replaces the scenario and the lesson; see ShareLink::page

    // Replaces the scenario. Starts at `step`, or where the user left the lesson.
    std::optional<lesson::CompiledLesson> lesson = std::nullopt;
    std::optional<std::size_t> step = std::nullopt;

    std::optional<Action> opening = std::nullopt; // opens a file of a feature instead of the scenario
    std::string screen_parameters = {};           // see ShareLink

    // The saved settings, if some of `settings` apply to this session only.
    std::optional<Settings> saved_settings = std::nullopt;
    std::optional<sim::Time> at = std::nullopt; // where the scenario is paused
    std::optional<why::Claim> question = std::nullopt;
    std::optional<Notice> notice = std::nullopt;
    std::string run_before_reload = {}; // see Program::run_for_reload
};

// Reads everything that the request needs. On failure returns one line that says what is wrong.
std::variant<Startup, std::string> prepare_startup(StartupRequest request);

} // namespace app
