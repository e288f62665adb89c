// A teacher's drafts and choices among resubmissions, persisted across launches.
#pragma once

#include "app/framework/shared_file.h"
#include "app/homework/assignment_editor.h"
#include "app/homework/marking.h"

namespace app {

// A challenge or a lesson that the teacher is making from a run.
struct RunDraft {
    std::string title;
    std::string run; // a scenario file
    // Only a challenge has these two.
    std::string goal = {};               // see OfferedGoal::condition
    std::vector<std::string> moves = {}; // see lesson::kMoveKeys
};
using RunDrafts = std::map<std::string, RunDraft>; // by a random key

// After a change, the caller stores it with sync() or sync_soon().
class TeachingFile final : public SharedFile {
  public:
    // With an empty path, nothing is persisted.
    explicit TeachingFile(std::filesystem::path file) : SharedFile(std::move(file)) { sync(); }

    std::map<std::string, StoredDraft> drafts; // by a random key; see UndoableEditor::key()
    RunDrafts challenges;
    RunDrafts lessons;
    HandInChoices choices; // of all assignments

  private:
    nlohmann::json to_json() const override;
    void load(const nlohmann::json& root) override;
    nlohmann::json merge(const JsonVersions& root) const override;
};

} // namespace app
