// The user's actions on a run, in order. Most actions are a step from one position in the run's tree to another, so
// undoing one is a step back.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "raft/history/run.h"
#include "raft/sim/bookmark.h"

namespace app {

struct BranchPosition {
    history::BranchId branch = 0;
    sim::Position position;

    friend bool operator==(const BranchPosition&, const BranchPosition&) = default;
};

// Sorted by time. There is at most one bookmark at each time.
using Bookmarks = std::vector<sim::Bookmark>;

// Replaces the bookmark at this time, and returns the one that was there. nullopt stands for no bookmark.
std::optional<sim::Bookmark> exchange_bookmark(Bookmarks& bookmarks, sim::Time at,
                                               std::optional<sim::Bookmark> bookmark);

class UndoHistory {
  public:
    // These are the changes that a position in the tree does not capture. A member `other` holds the state that is not
    // in effect: the old one while the step is done, and the new one while it is undone.
    struct Deletion {
        std::vector<history::BranchId> branches;
    };
    struct BookmarkChange {
        sim::Time at = 0;
        std::optional<sim::Bookmark> other;
    };
    struct Renaming {
        history::BranchId branch = 0;
        std::string other;
    };
    struct NewServer { // It keeps the whole run, because branches that are made later may have inputs for the server.
        std::unique_ptr<history::Run> other;
    };
    using Edit = std::variant<std::monostate, Deletion, BookmarkChange, Renaming, NewServer>;

    // One action: inputs that extended a branch or started a new one, a switch to another branch, or an edit.
    struct Step {
        BranchPosition before;
        history::BranchId after = 0;
        std::size_t input = 0;           // the index of its first input in the inputs of `after`
        std::size_t dropped_actions = 0; // the number of later actions on the old branch that the new branch lacks
        sim::Time at = 0;                // when it took effect; in manual mode, later than `before`
        Edit edit = {};

        bool changes_branch() const { return before.branch != after; }
        // The step appended inputs to the current branch.
        bool extends_branch() const { return std::holds_alternative<std::monostate>(edit) && !changes_branch(); }
        // The step only named something.
        bool is_annotation() const {
            return std::holds_alternative<BookmarkChange>(edit) || std::holds_alternative<Renaming>(edit);
        }
        // Undoing or redoing the step leaves the user where they are.
        bool keeps_position() const {
            return is_annotation() || (std::holds_alternative<Deletion>(edit) && !changes_branch());
        }
    };

    // Discards the steps that were undone, so they can no longer be redone.
    void add(Step step);
    // Replaces the history with these steps, all of them done.
    void reset(std::vector<Step> steps = {});

    bool empty() const { return steps_.empty(); }
    bool can_undo() const { return done_ > 0; }
    bool can_redo() const { return done_ < steps_.size(); }
    std::size_t undone_count() const { return steps_.size() - done_; }
    // Returns the time of the bookmark that the latest step in effect has changed, or nullopt for any other step.
    std::optional<sim::Time> changed_bookmark() const;
    // Returns how many actions the latest step dropped; 0 means that there is nothing to restore.
    std::size_t dropped_actions() const { return done_ > 0 ? steps_[done_ - 1].dropped_actions : 0; }

    // Returns whether any step in effect is more than an annotation.
    bool has_changed_run() const { return first_change_of_run() < done_; }
    // Returns whether any step in effect switched to another branch.
    bool has_branch_change() const;

    // These change the run and its bookmarks, and return the position to show, or nullopt to stay. There must be a step
    // to undo or redo.
    std::optional<BranchPosition> undo(history::Run& run, Bookmarks& bookmarks) {
        return go_to(run, bookmarks, done_ - 1);
    }
    std::optional<BranchPosition> redo(history::Run& run, Bookmarks& bookmarks) {
        return go_to(run, bookmarks, done_ + 1);
    }
    // Requires has_changed_run(). The annotations that precede the first change stay.
    std::optional<BranchPosition> undo_all(history::Run& run, Bookmarks& bookmarks) {
        return go_to(run, bookmarks, first_change_of_run());
    }
    // Undoes everything back to before the latest step that started another branch.
    std::optional<BranchPosition> undo_branch(history::Run& run, Bookmarks& bookmarks);

    // Returns whether `current` was created by undoing the latest actions of the branch `other`.
    bool is_undone_prefix_of(history::BranchId current, history::BranchId other) const {
        return temporary_branch_ == current && next_move()->after == other;
    }

  private:
    // Returns the index of the first step that is not an annotation, or the number of steps.
    std::size_t first_change_of_run() const;
    // Returns the first undone step that does not keep the position, or nullptr.
    const Step* next_move() const;
    // Undoes or redoes steps until this many are in effect.
    std::optional<BranchPosition> go_to(history::Run& run, Bookmarks& bookmarks, std::size_t steps);

    std::vector<Step> steps_;
    std::size_t done_ = 0;                              // the number of steps in effect; the rest are undone
    std::optional<history::BranchId> temporary_branch_; // a temporary branch created by undo, until the user acts on it
};

} // namespace app
