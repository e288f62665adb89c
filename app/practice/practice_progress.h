// A student's answers, persisted across launches.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>

#include "app/io/file_system.h"
#include "raft/practice/assignment.h"

namespace app {

// The work of one student on one assignment.
struct Work {
    practice::Answers answers;
    // Maps the id of each task that was ever finished to its lowest number of moves.
    std::map<std::string, std::size_t, std::less<>> finished;
};

class PracticeProgress {
  public:
    // With an empty path, nothing is persisted. Invalid parts of the file are skipped.
    explicit PracticeProgress(std::filesystem::path file);

    // Returns an empty Work if there is none.
    const Work& find(const std::string& key) const;
    Work& edit(const std::string& key);

    // Writes the work that was edited last, and keeps what another window has written about other assignments. Reports
    // only the first problem.
    std::optional<FileProblem> save();

    std::string student; // the name that was typed last

  private:
    std::filesystem::path file_;
    std::map<std::string, Work> work_;
    std::string edited_key_;
    Work no_work_;
    bool problem_reported_ = false;
};

} // namespace app
