// The user's actions on a run, in order. Each action is a step from one position in the run's tree to another, so
// undoing it is a step back.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "raft/history/run.h"

namespace app {

struct BranchPosition {
    history::BranchId branch = 0;
    sim::Position position;

    friend bool operator==(const BranchPosition&, const BranchPosition&) = default;
};

class UndoHistory {
  public:
    // One action: inputs that extended a branch or started a new one, a switch to another branch, or a deletion of
    // branches.
    struct Step {
        BranchPosition before;
        history::BranchId after = 0;
        std::size_t input = 0;           // the index of its first input in the inputs of `after`
        std::size_t dropped_actions = 0; // the number of later actions on the old branch that the new branch lacks
        sim::Time at = 0;                // when it took effect; in manual mode, later than `before`
        std::vector<history::BranchId> deleted = {};

        bool changes_branch() const { return before.branch != after; }
        // The step appended inputs to the current branch.
        bool extends_branch() const { return deleted.empty() && !changes_branch(); }
    };

    // Discards the steps that were undone, so they can no longer be redone.
    void add(Step step);
    // Replaces the history with these steps, all of them done.
    void reset(std::vector<Step> steps = {});

    bool empty() const { return steps_.empty(); }
    bool can_undo() const { return done_ > 0; }
    bool can_redo() const { return done_ < steps_.size(); }
    // Returns how many actions the latest step dropped; 0 means that there is nothing to restore.
    std::size_t dropped_actions() const { return done_ > 0 ? steps_[done_ - 1].dropped_actions : 0; }

    // Returns whether any step in effect switched to another branch.
    bool has_branch_change() const;

    // These change the run and return the position to show, or nullopt to stay. There must be a step to undo or redo.
    std::optional<BranchPosition> undo(history::Run& run) { return go_to(run, done_ - 1); }
    std::optional<BranchPosition> redo(history::Run& run) { return go_to(run, done_ + 1); }
    std::optional<BranchPosition> undo_all(history::Run& run) { return go_to(run, 0); }
    // Undoes everything back to before the latest step that started another branch.
    std::optional<BranchPosition> undo_branch(history::Run& run);

    // Returns whether `current` was created by undoing the latest actions of the branch `other`.
    bool is_undone_prefix_of(history::BranchId current, history::BranchId other) const {
        return temporary_branch_ == current && can_redo() && steps_[done_].after == other;
    }

  private:
    // Undoes or redoes steps until this many are in effect.
    std::optional<BranchPosition> go_to(history::Run& run, std::size_t steps);

    std::vector<Step> steps_;
    std::size_t done_ = 0;                              // the number of steps in effect; the rest are undone
    std::optional<history::BranchId> temporary_branch_; // a temporary branch created by undo, until the user acts on it
};

} // namespace app
