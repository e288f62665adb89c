#include "app/play/session/undo_history.h"

#include <algorithm>
#include <utility>

namespace app {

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

std::optional<BranchPosition> UndoHistory::undo_branch(history::Run& run) {
    std::size_t step = done_;
    while (!steps_[step - 1].changes_branch())
        --step;
    return go_to(run, step - 1);
}

std::optional<BranchPosition> UndoHistory::go_to(history::Run& run, std::size_t steps) {
    // Restore or re-delete the branches that the affected steps deleted.
    for (std::size_t step = done_; step > steps; --step)
        run.restore(steps_[step - 1].deleted);
    for (std::size_t step = done_; step < steps; ++step)
        run.mark_deleted(steps_[step].deleted);
    const std::size_t before = std::exchange(done_, steps);
    const Step& earliest_affected = steps_[std::min(steps, before)];
    const bool one_step = steps + 1 == before || steps == before + 1;
    // Undoing or redoing the deletion of another branch leaves the user where they are.
    if (one_step && !earliest_affected.deleted.empty() && !earliest_affected.changes_branch()) return std::nullopt;

    if (temporary_branch_) run.drop_newest(*temporary_branch_);
    temporary_branch_.reset();
    history::BranchId current = 0;
    if (steps == steps_.size()) {
        current = steps_.back().after;
    } else if (!steps_[steps].extends_branch()) {
        current = steps_[steps].before.branch;
    } else {
        // A branch cannot lose inputs, so a temporary one is shown, which ends before the undone action.
        current = run.fork_before(steps_[steps].after, steps_[steps].input);
        temporary_branch_ = current;
    }
    const bool is_undo = steps < before;
    return BranchPosition{current, is_undo ? steps_[steps].before.position : steps_[steps - 1].at};
}

} // namespace app
