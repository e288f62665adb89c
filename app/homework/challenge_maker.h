// Turns a moment of a run into a challenge. The explorer finds out whether the goal can be reached, and the par.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/homework/teaching_file.h"
#include "app/play/session/live_search.h"
#include "app/practice/assignment_files.h"
#include "raft/practice/attempt.h"

namespace app {

class ChallengeMaker {
  public:
    // `world` is the state at the end of the scenario `start`.
    ChallengeMaker(file::Scenario start, sim::World world, const Languages& languages);
    // Continues a draft. `start` is its run, which is played again.
    ChallengeMaker(file::Scenario start, const RunDraft& stored, const Languages& languages);

    const sim::World& world() const { return world_; }
    const std::vector<OfferedGoal>& goals() const { return goals_; }
    const ChallengeDraft& draft() const { return draft_; }

    enum class Status : std::uint8_t { Unsuitable, AlreadyReached, Searching, NoWay, Ready };
    Status status() const { return status_; }
    float progress() const { return search_ ? search_->progress() : 1; }
    // The following functions require the status Ready.
    std::size_t par() const { return par_; }
    std::string lesson_text() const { return write_challenge(draft_, goals_[draft_.goal], start_, par_); }

    void edit(const ChallengeDraft& draft);
    RunDraft to_stored() const;
    // Does the work of one frame while the status is Searching.
    void continue_search();

  private:
    void start_search();

    file::Scenario start_;
    sim::World world_;
    std::vector<OfferedGoal> goals_;
    ChallengeDraft draft_;
    Status status_ = Status::Unsuitable;
    std::optional<practice::Attempt> attempt_;
    std::optional<LiveSearch> search_;
    std::size_t par_ = 1;
};

} // namespace app
