#include "raft/practice/commits.h"

#include <algorithm>
#include <array>

#include "raft/practice/search/leader_search.h"

namespace practice::inline abi {
namespace {

// Works on the shortened logs, and with their indexes.
class CommitBoundSearch {
  public:
    CommitBoundSearch(const ClusterState& state, std::size_t effort)
        : state_(state),
          tree_(state),
          majority_(detail::majority_prefix(state.logs)),
          effort_per_search_(effort / 10),
          effort_left_(effort) {}

    Index max_committed() {
        detail::CommitGoal goal = detail::commit_goal_of(state_);
        goal.committed = majority_.size();
        while (goal.committed > 0 && is_ruled_out(goal))
            --goal.committed;
        return goal.committed;
    }

    Index max_commit_index(NodeId node, Index max_committed) {
        const ClusterState others = state_.with_commit_index(node, std::nullopt);
        detail::CommitGoal goal = detail::commit_goal_of(others);
        Index& index = goal.commit_indexes[node];
        index = common_prefix_length(state_.logs[node].terms, majority_);
        if (!state_.state_of(node).commit_index) index = std::min(index, max_committed);
        while (index > 0 && is_ruled_out(goal))
            --index;
        return index;
    }

  private:
    bool is_ruled_out(const detail::CommitGoal& goal) {
        using enum detail::SearchOutcome::Result;
        // Without any effort left, the search would not even see what the logs plainly rule out.
        constexpr std::size_t kMinEffort = 50;
        for (const int extra_leaders : {0, 1, detail::kUnlimitedLeaders}) {
            const std::size_t effort = std::max(std::min(effort_per_search_, effort_left_), kMinEffort);
            const detail::SearchOutcome outcome =
                search_leaderships(state_, tree_, goal, {extra_leaders, effort, /*limits_hidden_terms=*/true});
            effort_left_ -= std::min(effort_left_, outcome.visited_count);
            if (outcome.result == Found) return false;
            if (extra_leaders == detail::kUnlimitedLeaders) return outcome.result == Impossible;
        }
        return false;
    }

    const ClusterState& state_;
    detail::LogTree tree_;
    Terms majority_;
    std::size_t effort_per_search_;
    std::size_t effort_left_;
};

// Asks what would be wrong if a follower that stores the entry claimed it to be committed.
UncommittedEntry explain_uncommitted(const ClusterState& state, const Terms& majority, Index index) {
    UncommittedEntry entry{.index = index, .term = majority[static_cast<std::size_t>(index - 1)], .holders = {}};
    NodeId witness = raft::kNobody;
    for (NodeId node = 0; node < state.logs.size(); ++node) {
        if (common_prefix_length(state.logs[node].terms, majority) < index) continue;
        entry.holders.insert(node);
        if (witness == raft::kNobody || state.state_of(witness).is_leader) witness = node;
    }
    sim::Config config = cluster_in(state.with_commit_index(witness, index));
    config.disks[witness].current_term = std::max(config.disks[witness].current_term, majority.back());
    const std::optional<sim::StateProblem> problem = sim::find_state_problem(config);
    if (!problem) return entry;
    if (problem->fault == sim::StateFault::LaterLeaderLacksEntry) entry.reason = UncommittedEntry::Reason::LaterLeader;
    if (problem->fault == sim::StateFault::CommitAboveLeader) entry.reason = UncommittedEntry::Reason::NotCountedYet;
    entry.other = problem->other;
    entry.other_term = problem->term;
    return entry;
}

Index last_replicated_in_its_term(const ClusterState& state, const Terms& majority) {
    for (Index index = majority.size(); index > 0; --index) {
        raft::NodeSet holders;
        for (NodeId node = 0; node < state.logs.size(); ++node) {
            if (common_prefix_length(state.logs[node].terms, majority) >= index &&
                detail::term_limit(state, node) == majority[static_cast<std::size_t>(index - 1)])
                holders.insert(node);
        }
        if (is_majority(state.logs, holders)) return index;
    }
    return 0;
}

} // namespace

CommitBounds commit_bounds_of(const ClusterState& state, std::size_t effort) {
    const detail::ShortState shortened(state);
    CommitBoundSearch search(shortened.state(), effort);
    const Index max_committed = search.max_committed();
    CommitBounds bounds;
    bounds.on_majority = detail::majority_prefix(state.logs);
    bounds.max_committed = shortened.restored_commit_bound(max_committed);
    bounds.replicated = shortened.restored(
        last_replicated_in_its_term(shortened.state(), detail::majority_prefix(shortened.state().logs)));
    for (NodeId node = 0; node < state.logs.size(); ++node) {
        const Index bound = search.max_commit_index(node, max_committed);
        // Among the omitted entries, the commit index of term 1's leader limits the other nodes, but not that leader.
        const bool is_leader_of_term_1 = state.state_of(node).is_leader && state.logs[node].current_term == 1U;
        bounds.max_commit_indexes.push_back(is_leader_of_term_1 ? shortened.restored(bound)
                                                                : shortened.restored_commit_bound(bound));
        bounds.highest_given = std::max(bounds.highest_given, state.state_of(node).commit_index.value_or(0));
    }
    const Index next = std::max(bounds.max_committed, bounds.replicated) + 1;
    if (next <= bounds.on_majority.size()) bounds.uncommitted = explain_uncommitted(state, bounds.on_majority, next);
    return bounds;
}

} // namespace practice::inline abi
