// Computes the world at a known time by replaying from the previous keyframe, which takes at most a millisecond. It is
// meant for computing the data that a panel shows; drawing code must not include this file.
#pragma once

#include <optional>

#include "raft/history/run.h"

namespace history::inline abi {

inline sim::Cursor replay(const Run& run, BranchTime position) {
    sim::Cursor cursor = run.nearest_cursor(position);
    cursor.play(run.inputs(position.branch), position.at);
    return cursor;
}

// The state just before anything happened at that time.
inline sim::Cursor replay_before(const Run& run, BranchTime position) {
    return position.at == 0 ? sim::Cursor(run.config()) : replay(run, {position.branch, position.at - 1});
}

// The world of replay(), for reading only. If the run has stored that world, this refers to it, because a world with a
// burst of messages is slow to copy. So it is valid until the run's next non-const call.
class WorldAt {
  public:
    WorldAt(const Run& run, BranchTime position) : stored_(run.nearest_cursor(position)) {
        if (!stored_.has_completed(run.inputs(position.branch), position.at)) replayed_ = replay(run, position);
    }

    // The same for a position, which may lie between the actions of its time.
    WorldAt(const Run& run, BranchId branch, sim::Position position) : WorldAt(run, {branch, position.at}) {
        if (run.history(branch).stops().action_after(position) == 0) return;
        replayed_ = replay_before(run, {branch, position.at});
        replayed_->play(run.inputs(branch).first(run.inputs_applied_at(branch, position)), position.at);
    }

    const sim::World& operator*() const { return replayed_ ? replayed_->world() : stored_.world(); }

  private:
    const sim::Cursor& stored_;
    std::optional<sim::Cursor> replayed_;
};

} // namespace history::inline abi
