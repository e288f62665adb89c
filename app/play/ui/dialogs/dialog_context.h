// What the dialogs of Play read. They concern the run that was shown last.
#pragma once

#include "app/framework/ui/window_context.h"
#include "app/play/lesson/run_policy.h"
#include "app/play/session/session.h"
#include "app/play/session/view_state.h"
#include "app/system/media_writer.h"

namespace app {

class LiveSearch;
struct LessonDraft;

struct FilmProgress {
    int frames_done = 0;
    int frame_count = 0;
};

struct SlidesProgress {
    bool is_working = false;
    std::size_t done = 0;
    std::size_t count = 0;         // 0 until the stops are known
    std::optional<Notice> problem; // of the last attempt
};

struct DialogContext {
    const WindowContext& window;
    const Session& session;
    const ViewState& view_state;
    const LessonDraft& lesson_draft;
    RunPolicy policy;

    std::string suggested_path; // for a film or for slides
    // The formats that can be recorded, once the film dialog is open and the platform has named them.
    std::optional<FilmKinds> film_kinds;
    std::optional<FilmProgress> film; // while one is being recorded
    SlidesProgress slides = {};
    const LiveSearch* search = nullptr; // the search for a counterexample; may be null
};

} // namespace app
