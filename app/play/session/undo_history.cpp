#include "app/play/session/undo_history.h"

#include <algorithm>
#include <span>
#include <utility>

#include "raft/core/reflection.h"

namespace app {
namespace {

// Undoes an edit that is in effect, or redoes one that is not.
void toggle_edit(UndoHistory::Edit& edit, history::Run& run, Bookmarks& bookmarks, bool is_undo) {
    std::visit(raft::Overloaded{
                   [](std::monostate) {},
                   [&](const UndoHistory::Deletion& deletion) {
                       if (is_undo) {
                           run.restore(deletion.branches);
                       } else {
                           run.mark_deleted(deletion.branches);
                       }
                   },
                   [&](UndoHistory::BookmarkChange& change) {
                       change.other = exchange_bookmark(bookmarks, change.at, std::move(change.other));
                   },
                   [&](UndoHistory::Renaming& renaming) {
                       std::string name = run.branch(renaming.branch).name;
                       run.rename(renaming.branch, std::exchange(renaming.other, std::move(name)));
                   },
                   [&](UndoHistory::NewServer& addition) { std::swap(run, *addition.other); },
               },
               edit);
}

} // namespace

std::optional<sim::Bookmark> exchange_bookmark(Bookmarks& bookmarks, sim::Time at,
                                               std::optional<sim::Bookmark> bookmark) {
    auto position = std::ranges::lower_bound(bookmarks, at, {}, &sim::Bookmark::at);
    std::optional<sim::Bookmark> old;
    if (position != bookmarks.end() && position->at() == at) {
        old = std::move(*position);
        position = bookmarks.erase(position);
    }
    if (bookmark) bookmarks.insert(position, std::move(*bookmark));
    return old;
}

void UndoHistory::add(Step step) {
    steps_.resize(done_);
    steps_.push_back(std::move(step));
    done_ = steps_.size();
    temporary_branch_.reset();
}

void UndoHistory::reset(std::vector<Step> steps) {
    steps_ = std::move(steps);
    done_ = steps_.size();
    temporary_branch_.reset();
}

bool UndoHistory::has_branch_change() const {
    return std::any_of(steps_.begin(), steps_.begin() + static_cast<std::ptrdiff_t>(done_),
                       [](const Step& step) { return step.changes_branch(); });
}

std::optional<sim::Time> UndoHistory::changed_bookmark() const {
    const auto* change = done_ > 0 ? std::get_if<BookmarkChange>(&steps_[done_ - 1].edit) : nullptr;
    return change != nullptr ? std::optional(change->at) : std::nullopt;
}

std::size_t UndoHistory::first_change_of_run() const {
    return static_cast<std::size_t>(std::ranges::find_if_not(steps_, &Step::is_annotation) - steps_.begin());
}

const UndoHistory::Step* UndoHistory::next_move() const {
    const std::span undone = std::span(steps_).subspan(done_);
    const auto move = std::ranges::find_if_not(undone, &Step::keeps_position);
    return move != undone.end() ? &*move : nullptr;
}

std::optional<BranchPosition> UndoHistory::undo_branch(history::Run& run, Bookmarks& bookmarks) {
    std::size_t step = done_;
    while (!steps_[step - 1].changes_branch())
        --step;
    return go_to(run, bookmarks, step - 1);
}

std::optional<BranchPosition> UndoHistory::go_to(history::Run& run, Bookmarks& bookmarks, std::size_t steps) {
    const bool is_undo = steps < done_;
    const std::span affected = std::span(steps_).first(std::max(steps, done_)).subspan(std::min(steps, done_));
    const bool keeps_position = std::ranges::all_of(affected, &Step::keeps_position);
    if (!keeps_position && temporary_branch_) run.drop_newest(*std::exchange(temporary_branch_, std::nullopt));
    while (done_ != steps)
        toggle_edit(steps_[is_undo ? --done_ : done_++].edit, run, bookmarks, is_undo);
    if (keeps_position) return std::nullopt;

    const Step* next = next_move();
    history::BranchId current = 0;
    if (next == nullptr) {
        current = steps_.back().after;
    } else if (!next->extends_branch()) {
        current = next->before.branch;
    } else {
        // A branch cannot lose inputs, so a temporary one is shown, which ends before the undone action.
        current = run.fork_before(next->after, next->input);
        temporary_branch_ = current;
    }
    const Step& last = steps_[is_undo ? steps : steps - 1];
    const bool has_taken_time = !is_undo && !std::holds_alternative<NewServer>(last.edit);
    return BranchPosition{current, has_taken_time ? last.at : last.before.position};
}

} // namespace app
