// The branches of a run as rows of a tree, and which of them to show if not all fit.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "app/play/session/session.h"

namespace app {

struct BranchRow {
    history::BranchId branch = 0;
    std::optional<std::size_t> parent_row; // the row of the parent branch, which is above this one
    sim::Time fork_time = 0;
};

// Returns whether the branch has inputs or a name of its own, or omits inputs of its parent. If `in_lesson`, the root
// branch belongs to the lesson and does not count.
bool is_distinct(const history::Run& run, history::BranchId id, bool in_lesson);

// Returns every distinct branch and the current one, or nothing if fewer than two are distinct. Children are listed
// below their parent, the latest fork first, so that no lines cross.
std::vector<BranchRow> branch_tree(const Session& session, bool in_lesson);

// Returns at most `max_rows` rows: the current branch and those nearest to it in the tree.
std::vector<BranchRow> nearest_branches(const std::vector<BranchRow>& tree, history::BranchId current,
                                        std::size_t max_rows);

} // namespace app
