// Everything that the panels need to draw a frame. They only read it, and return actions.
#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "app/framework/course.h"
#include "app/framework/lesson_library.h"
#include "app/framework/user_files.h"
#include "app/framework/user_settings.h"
#include "app/play/files/autosave.h"
#include "app/play/lesson/lesson_player.h"
#include "app/play/lesson/lesson_text.h"
#include "app/play/panel_data/panel_data.h"
#include "app/play/session/session.h"
#include "app/play/session/view_state.h"
#include "app/system/media_writer.h"

namespace app {

class LiveSearch;

// The progress of a film that is being recorded.
struct FilmProgress {
    int frames_done = 0;
    int frame_count = 0;
};

struct PanelContext {
    const Session& session;
    const sim::World& world; // at the session's current time
    const ViewState& view_state;
    const PanelData& data;
    std::string_view scenario_hint;           // a hint for the open scenario; may be empty
    std::span<const EarlierRun> earlier_runs; // for the menu
    const LessonPlayer* lesson = nullptr;     // the open lesson, or nullptr
    CardLanguages card_languages;             // of the lesson
    const LessonLibrary& lessons;
    double seconds_to_answer; // until an unanswered question is skipped; infinity if it never is
    const Settings& settings;
    std::string_view suggested_path; // the initial path of a file dialog
    std::string saved_file;          // saving may overwrite this file without confirmation
    std::span<const RecentFile> recent_files;
    bool can_share = false; // the run can be shared as a link
    bool has_full_screen = true;
    bool is_in_browser = false;
    // The formats that can be recorded, once the film dialog is open and the platform has named them.
    std::optional<FilmKinds> film_kinds = {};
    std::optional<FilmProgress> film = {};
    const LiveSearch* search = nullptr; // for a counterexample
    const Course& course;
    const CourseItem* next_item = nullptr; // after the one that the screen plays
    bool is_finished = false;              // the user is at the end of what the screen plays
    bool is_on_page = false; // the screen shows no run: `session` is the one that was shown last, and `data` is stale
    bool has_own_picture = false; // see Screen::picture_name()
    double seconds = 0;           // since the last frame
    double speed = 0;             // the current playback speed; the session holds the speed that the user selected

    // Returns whether a lesson controls what is shown. False while the user explores a branch of their own.
    bool lesson_in_control() const { return lesson != nullptr && !lesson->taken_over(); }
};

} // namespace app
