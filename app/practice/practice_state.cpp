#include "app/practice/practice_state.h"

namespace app {

PracticeState::PracticeState(const Workspace& workspace, practice::Assignment shipped)
    : progress(workspace.folders.practice_file()),
      challenges(std::make_shared<AssignmentWork>(std::move(shipped), AssignmentWork::Source::Shipped, progress,
                                                  workspace.languages)) {
    workspace.storage.add(progress);
}

PracticeState& practice_state(const Workspace& workspace) {
    return workspace.shared.get<PracticeState>();
}

const practice::Assignment& shipped_challenges(const Workspace& workspace) {
    return practice_state(workspace).challenges->assignment();
}

void save_practice_progress(const Workspace& workspace) {
    practice_state(workspace).progress.sync();
}

} // namespace app
