// Stores and continues the drafts that are made from a run, which are those of challenges and lessons.
#pragma once

#include "app/framework/action.h"
#include "app/framework/workspace.h"

namespace app {

// Each has a key of TeachingFile.
struct ContinueChallengeDraft : ScreenAction {
    std::string key;
};
struct RestoreLessonDraft : ScreenAction {}; // Requires Teaching::discarded_lesson().
struct ContinueLessonDraft : ScreenAction {
    std::string key;
};

// See Feature::apply.
bool apply_run_draft_action(const Workspace& workspace, const Action& action, Actions& consequences);

} // namespace app
