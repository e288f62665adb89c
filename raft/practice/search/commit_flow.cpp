#include "raft/practice/search/commit_flow.h"

#include <algorithm>
#include <functional>
#include <limits>

namespace practice::inline abi::detail {

CommitGoal commit_goal_of(const ClusterState& state) {
    CommitGoal goal{.exact = state.nodes_with_commit_index()};
    for (NodeId node = 0; node < state.logs.size(); ++node)
        goal.commit_indexes[node] = state.state_of(node).commit_index.value_or(0);
    return goal;
}

Terms majority_prefix(const Logs& logs) {
    Terms longest;
    for (const LogRow& row : logs) {
        std::vector<Index> common;
        for (const LogRow& other : logs)
            common.push_back(common_prefix_length(row.terms, other.terms));
        std::ranges::sort(common, std::greater());
        const Index length = common[logs.size() / 2];
        if (length > longest.size())
            longest.assign(row.terms.begin(), row.terms.begin() + static_cast<std::ptrdiff_t>(length));
    }
    return longest;
}

Term term_limit(const ClusterState& state, NodeId node) {
    if (const std::optional<Term> term = state.logs[node].current_term) return *term;
    return state.leaders().empty() ? std::numeric_limits<Term>::max() : highest_term(state.logs);
}

std::uint64_t CommitFlow::State::hash() const {
    std::uint64_t result = explore::hash_of(committed, last_leader, last_term);
    for (const Index index : known)
        result = explore::hash_of(result, index);
    return result;
}

CommitFlow::CommitFlow(const ClusterState& cluster, const LogTree& tree, const CommitGoal& goal, bool is_relaxed)
    : cluster_(cluster),
      tree_(tree),
      goal_(goal),
      is_relaxed_(is_relaxed),
      majority_(majority_prefix(cluster.logs)),
      prefixes_(majority_.size() + 1),
      highest_wanted_(std::max(goal.committed, std::ranges::max(goal.commit_indexes))) {
    for (NodeId node = 0; node < cluster.logs.size(); ++node) {
        common_[node] = common_prefix_length(cluster.logs[node].terms, majority_);
        term_limits_[node] = term_limit(cluster, node);
        for (LogId log = tree.final_log(node); log != 0; log = tree[log].parent) {
            if (tree[log].terms.size() <= common_[node]) prefixes_[tree[log].terms.size()] = log;
        }
    }
    deadlines_.push_back({goal.committed, last_term_that_covers(goal.committed, std::numeric_limits<Term>::max())});
    for (NodeId node = 0; node < cluster.logs.size(); ++node) {
        const Index wanted = goal.commit_indexes[node];
        deadlines_.push_back({wanted, last_term_that_covers(wanted, term_limits_[node])});
    }
}

bool CommitFlow::is_sitting(NodeId node, Term term) const {
    return cluster_.state_of(node).is_leader && cluster_.logs[node].current_term == term;
}

// A leader counts copies only of the entries of its own term (§5.4.2).
Index CommitFlow::commit_that_covers(Index wanted, const LogTree::KnownTerm& term) const {
    const auto first = static_cast<Index>(std::ranges::lower_bound(majority_, term.term) - majority_.begin()) + 1;
    auto last = static_cast<Index>(std::ranges::upper_bound(majority_, term.term) - majority_.begin());
    if (term.sitting_leader != raft::kNobody && goal_.exact.contains(term.sitting_leader))
        last = std::min(last, goal_.commit_indexes[term.sitting_leader]);
    const Index index = std::max(wanted, first);
    if (wanted == 0 || index > last) return 0;
    const auto lacks_entry = [&](const LogTree::KnownTerm& later) {
        return later.term > term.term && !logs_with(index).contains(later.elected_with);
    };
    return std::ranges::any_of(tree_.known_terms(), lacks_entry) ? 0 : index;
}

Term CommitFlow::last_term_that_covers(Index wanted, Term max_term) const {
    Term last = 0;
    for (const LogTree::KnownTerm& known : tree_.known_terms()) {
        if (known.term <= max_term && commit_that_covers(wanted, known) > 0) last = known.term;
    }
    return last;
}

std::vector<Index> CommitFlow::commits_to_try(const State& state, const LogTree::KnownTerm& term) const {
    std::vector<Index> missing;
    std::vector<Index> repeated; // They are known already, but a restart may make them missing again.
    const auto add = [&](Index wanted, Index reached) {
        if (const Index index = commit_that_covers(wanted, term))
            (reached < wanted ? missing : repeated).push_back(index);
    };
    add(goal_.committed, state.committed);
    for (NodeId node = 0; node < cluster_.logs.size(); ++node)
        add(goal_.commit_indexes[node], state.known[node]);
    std::ranges::sort(missing, std::greater());
    missing.push_back(0);
    missing.insert(missing.end(), repeated.begin(), repeated.end());
    std::vector<Index> distinct;
    for (const Index index : missing) {
        if (std::ranges::count(distinct, index) == 0) distinct.push_back(index);
    }
    return distinct;
}

// A leader does not time out. To lead again, it must either hear of a term in between, or restart.
bool CommitFlow::has_restarted(const State& state, const Election& election) const {
    if (state.last_leader != election.leader) return false;
    const Term latest = election.is_term_certain ? election.term : term_limits_[election.leader];
    return cluster_.logs.size() == 1 || latest == state.last_term + 1;
}

CommitFlow::State CommitFlow::after(State state, const Election& election, Index commits) const {
    const NodeId leader = election.leader;
    const Index max_in_the_end = goal_.exact.contains(leader) ? goal_.commit_indexes[leader] : highest_wanted_;
    Index inherited = has_restarted(state, election) ? 0 : state.known[leader];
    if (!is_relaxed_ || is_sitting(leader, election.term)) inherited = std::min(inherited, max_in_the_end);
    const Index announced = std::min(std::max(inherited, commits), highest_wanted_);
    for (NodeId node = 0; node < cluster_.logs.size(); ++node) {
        if (term_limits_[node] >= election.term)
            state.known[node] = std::max(state.known[node], std::min(announced, common_[node]));
    }
    // Only a restart lowers a commit index.
    const bool must_restart = goal_.exact.contains(leader) && commits > max_in_the_end;
    state.known[leader] = must_restart ? 0 : announced;
    state.committed = std::max(state.committed, commits);
    state.last_leader = election.is_term_certain ? leader : raft::kNobody;
    state.last_term = election.is_term_certain ? election.term : 0;
    return state;
}

bool CommitFlow::is_promising(const State& state, Term next_term) const {
    return std::ranges::all_of(deadlines_, [&](const Deadline& deadline) {
        return state.committed >= deadline.index || deadline.last_term >= next_term;
    });
}

bool CommitFlow::is_goal(const State& state) const {
    raft::NodeSet in_later_term;
    for (NodeId node = 0; node < cluster_.logs.size(); ++node) {
        if (term_limits_[node] > state.last_term) in_later_term.insert(node);
    }
    for (NodeId node = 0; node < cluster_.logs.size(); ++node) {
        // The last leader has restarted if it is in a later term, of which no other node can have informed it.
        const bool has_forgotten = node == state.last_leader && cluster_.logs[node].current_term > state.last_term &&
                                   in_later_term == raft::NodeSet{node};
        if ((has_forgotten ? 0 : state.known[node]) < goal_.commit_indexes[node]) return false;
    }
    return state.committed >= goal_.committed;
}

} // namespace practice::inline abi::detail
