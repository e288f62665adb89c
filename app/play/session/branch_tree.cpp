#include "app/play/session/branch_tree.h"

#include <algorithm>

namespace app {
namespace {

// Returns the included rows in order, each attached to its nearest included ancestor.
std::vector<BranchRow> filter_rows(const std::vector<BranchRow>& tree, const std::vector<bool>& included) {
    std::vector<std::optional<std::size_t>> new_index(tree.size()); // of each row, or of its nearest included ancestor
    std::vector<BranchRow> rows;
    for (std::size_t i = 0; i < tree.size(); ++i) {
        const auto above = tree[i].parent_row ? new_index[*tree[i].parent_row] : std::nullopt;
        new_index[i] = above;
        if (!included[i]) continue;
        new_index[i] = rows.size();
        BranchRow row{tree[i].branch, above, tree[i].fork_time};
        // An omitted ancestor may have forked earlier.
        for (auto up = tree[i].parent_row; up && !included[*up]; up = tree[*up].parent_row)
            row.fork_time = std::min(row.fork_time, tree[*up].fork_time);
        rows.push_back(row);
    }
    return rows;
}

// Returns all branches that have not been deleted, each below its parent.
std::vector<BranchRow> full_tree(const history::Run& run) {
    std::vector<std::vector<history::BranchId>> children(run.branch_count());
    std::vector<history::BranchId> stack;
    for (history::BranchId id = run.branch_count(); id-- > 0;) {
        if (!run.has(id)) continue;
        if (const auto parent = run.forked_from(id)) {
            children[*parent].push_back(id);
        } else {
            stack.push_back(id);
        }
    }
    std::vector<std::size_t> row_of(run.branch_count(), 0);
    std::vector<BranchRow> rows;
    while (!stack.empty()) {
        const history::BranchId id = stack.back();
        stack.pop_back();
        const auto parent = run.forked_from(id);
        row_of[id] = rows.size();
        rows.push_back({id, parent ? std::optional(row_of[*parent]) : std::nullopt, run.branch(id).forked_at});
        std::ranges::stable_sort(children[id], {},
                                 [&](history::BranchId other) { return run.branch(other).forked_at; });
        stack.insert(stack.end(), children[id].begin(), children[id].end());
    }
    return rows;
}

} // namespace

bool is_distinct(const history::Run& run, history::BranchId id, bool in_lesson) {
    const history::Run::Branch& branch = run.branch(id);
    if (id == 0) return !in_lesson;
    // A branch that only omits inputs has none of its own, but still differs from its parent.
    const bool omits_inputs = branch.parent && branch.inherited < run.inputs(*branch.parent).size();
    return omits_inputs || !branch.inputs.empty() || !branch.name.empty();
}

std::vector<BranchRow> branch_tree(const Session& session, bool in_lesson) {
    const history::Run& run = session.run();
    if (run.branch_count() == 1) return {};
    const std::vector<BranchRow> tree = full_tree(run);
    std::vector<bool> included(tree.size());
    std::size_t distinct_count = 0;
    for (std::size_t i = 0; i < tree.size(); ++i) {
        const bool distinct = is_distinct(run, tree[i].branch, in_lesson);
        if (distinct) ++distinct_count;
        included[i] = distinct || tree[i].branch == session.branch();
    }
    return distinct_count < 2 ? std::vector<BranchRow>() : filter_rows(tree, included);
}

std::vector<BranchRow> nearest_branches(const std::vector<BranchRow>& tree, history::BranchId current,
                                        std::size_t max_rows) {
    if (tree.size() <= max_rows) return tree;
    std::vector<bool> included(tree.size(), false);
    std::vector<std::size_t> found; // in order of distance
    const auto include = [&](std::size_t row) {
        if (included[row] || found.size() == max_rows) return;
        included[row] = true;
        found.push_back(row);
    };
    // A breadth-first search from the current branch.
    const auto start = std::ranges::find(tree, current, &BranchRow::branch);
    if (start != tree.end()) include(static_cast<std::size_t>(start - tree.begin()));
    for (std::size_t i = 0; i < found.size() && found.size() < max_rows; ++i) {
        if (tree[found[i]].parent_row) include(*tree[found[i]].parent_row);
        for (std::size_t row = 0; row < tree.size(); ++row) {
            if (tree[row].parent_row == found[i]) include(row);
        }
    }
    // The branches under other roots fill any remaining space.
    for (std::size_t row = 0; row < tree.size(); ++row)
        include(row);
    return filter_rows(tree, included);
}

} // namespace app
