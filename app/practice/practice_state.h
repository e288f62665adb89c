// What the screens of Practice and of homework share.
#pragma once

#include <memory>

#include "app/framework/action.h"
#include "app/framework/workspace.h"
#include "app/practice/assignment_work.h"
#include "app/practice/setup_draft.h"

namespace app {

// These name the kinds of course items, as ItemKind::name() returns them.
inline constexpr std::string_view kChallengeKind = "challenge";
inline constexpr std::string_view kQuestionKind = "question";

struct PracticeState {
    PracticeState(const Workspace& workspace, Assignment shipped);

    PracticeProgress progress;
    std::shared_ptr<AssignmentWork> challenges;     // the shipped ones
    std::shared_ptr<AssignmentWork> question_kinds; // its tasks are in the order of lesson::QuestionKind
    SetupDraft setup;                               // a new set-up screen begins with it
};

PracticeState& practice_state(const Workspace& workspace);
const Assignment& shipped_challenges(const Workspace& workspace);

void save_practice_progress(const Workspace& workspace);

} // namespace app
