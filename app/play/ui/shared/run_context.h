// What a run offers to its panels for drawing one frame. They only read it, and return actions.
#pragma once

#include <span>
#include <string_view>

#include "app/framework/ui/window_context.h"
#include "app/play/files/autosave.h"
#include "app/play/lesson/lesson_focus.h"
#include "app/play/lesson/lesson_player.h"
#include "app/play/lesson/lesson_text.h"
#include "app/play/lesson/run_policy.h"
#include "app/play/panel_data/panel_data.h"
#include "app/play/session/session.h"
#include "app/play/session/view_state.h"

namespace app {

// The contents of a run's screen, from which its layout is computed.
struct RunContent {
    const WindowContext& window;
    const Session& session;
    const sim::World& world; // at the session's current time
    const ViewState& view_state;
    const PanelData& data;
    const CodeLibrary& code_library;
    const LessonFocus& focus; // the parts that the lesson asks for, or all without one; the layout may leave some out
    std::string_view scenario_hint;           // may be empty
    std::span<const RecentFile> recent_files; // for the menu
    std::span<const EarlierRun> earlier_runs; // likewise
    double speed = 0; // the current playback speed; the session holds the speed that the user selected
    double usual_speed = kDefaultSpeed; // higher for a run with long timeouts
    bool is_finished = false;           // the user is at the end of the lesson or scenario, outside a lecture
    bool has_left_prepared_run = false; // the lecturer has changed a run that is an item of a lecture
    RunPolicy policy = {};

    const LessonPlayer* lesson = nullptr; // null unless a lesson is open
    CardLanguages card_languages;         // of the lesson
    double seconds_to_answer = 0;         // until an unanswered question is skipped; infinity if it never is
    bool has_second_round = false;        // of the show of hands
    bool needs_notice_margin = false;     // see NoticePlacement
};

struct RunContext : RunContent {
    const PanelPlacement& panels;
    FrameRequests requests;
};

} // namespace app
