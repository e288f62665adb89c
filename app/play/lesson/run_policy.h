// What the user may do with a run, and what the window shows of it. A lesson that is in control takes over most of
// that. The rest of the window asks for the one answer that it needs, and not for the state of the lesson.
#pragma once

#include "app/play/lesson/lesson_player.h"

namespace app {

// The defaults are those of a run without a lesson.
struct RunPolicy {
    // The user plays, pauses and moves through time. Otherwise the lesson does, and the keys move through its steps.
    bool controls_time = true;
    // The stage invites actions on the cluster, and has the controls for manual mode and for members. Otherwise an
    // action first takes over from the lesson.
    bool controls_cluster = true;
    // The user opens and closes the timeline, the tabs and the table of logs. Otherwise each step chooses them.
    bool arranges_panels = true;
    bool has_branches = true; // the user sees the other branches, and can compare with them
    bool has_bookmarks = true;
    // Captions say what happens, slow motion follows their stops, and a line names unusual settings. Otherwise the
    // lesson's card does the explaining, and each step has its own speed.
    bool has_captions = true;
    // The run is recorded, and a link carries it. Otherwise the lesson can show it again at any time.
    bool is_users_run = true;
    const history::Run* run_beside = nullptr; // the lesson shows this one beside its own; may be null
};

// `lesson` is null unless a lesson is open.
RunPolicy policy_of(const LessonPlayer* lesson);

} // namespace app
