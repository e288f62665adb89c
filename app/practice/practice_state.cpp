#include "app/practice/practice_state.h"

#include "app/practice/progress_upgrade.h"
#include "raft/practice/question_cases.h"

namespace app {
namespace {

Assignment drills_of_question_kinds() {
    Assignment drills;
    for (const std::string_view id : lesson::kQuestionKinds) {
        const auto kind = static_cast<lesson::QuestionKind>(drills.exercises.size());
        const std::vector<std::string_view> cases = practice::cases_of(kind);
        drills.exercises.push_back({.id = std::string(id), .task = {kind}});
        drills.exercises.back().task.cases.assign(cases.begin(), cases.end());
    }
    return drills;
}

} // namespace

PracticeState::PracticeState(const Workspace& workspace, Assignment shipped)
    : progress(workspace.folders.practice_file()),
      challenges(std::make_shared<AssignmentWork>(std::move(shipped), AssignmentWork::Source::Challenges, progress,
                                                  workspace.languages)),
      question_kinds(std::make_shared<AssignmentWork>(drills_of_question_kinds(), AssignmentWork::Source::QuestionKinds,
                                                      progress, workspace.languages)),
      setup(workspace.folders.setup_file()) {
    upgrade_progress(*this, workspace.assets);
    workspace.storage.add(progress);
    workspace.storage.add(setup);
}

PracticeState& practice_state(const Workspace& workspace) {
    return workspace.shared.get<PracticeState>();
}

const Assignment& shipped_challenges(const Workspace& workspace) {
    return practice_state(workspace).challenges->assignment();
}

void save_practice_progress(const Workspace& workspace) {
    practice_state(workspace).progress.sync();
}

} // namespace app
