// The part of the search of possibility.h that follows commits: which leader commits what, and who learns of it.
//
// An entry can be committed in its own term exactly if a majority has it in the end and all later leaders have it. Each
// node that has it in the end can then have got it in that term, because that changes no later vote. An AppendEntries
// may carry any number of entries, so each node that reaches a leader's term can learn the leader's commit index, as
// far as their logs agree.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "raft/practice/search/log_tree.h"

namespace practice::inline abi::detail {

// What a run must reach, beyond the logs and the leaders.
struct CommitGoal {
    std::array<Index, raft::kMaxNodes> commit_indexes{}; // by node: at least this, unless the node is in `exact`
    raft::NodeSet exact = {};
    Index committed = 0; // some leader has committed the entries up to here
};

// Returns the goal of the commit indexes that the state gives.
CommitGoal commit_goal_of(const ClusterState& state);

// Returns the longest log with which a majority of the logs begin. Only its entries can be committed.
Terms majority_prefix(const Logs& logs);

// Returns the highest term that the node can have been in.
Term term_limit(const ClusterState& state, NodeId node);

class CommitFlow {
  public:
    // What is committed, and which nodes can know it, after one leadership and before the next.
    struct State {
        Index committed = 0;
        std::array<Index, raft::kMaxNodes> known{}; // by node: the highest commit index that it can have
        NodeId last_leader = raft::kNobody;         // raft::kNobody if its term is uncertain
        Term last_term = 0;

        std::uint64_t hash() const;
    };
    struct Election {
        NodeId leader = 0;
        Term term = 0;
        bool is_term_certain = true; // otherwise `term` is only a lower bound
    };

    // The arguments must outlive the object. If the search is relaxed, doubtful cases count as possible.
    CommitFlow(const ClusterState& cluster, const LogTree& tree, const CommitGoal& goal, bool is_relaxed);

    // Returns false if the goal asks for nothing, so that commits can be ignored.
    bool matters() const { return highest_wanted_ > 0; }
    const CommitGoal& goal() const { return goal_; }

    // The logs that have the first `count` entries of majority_prefix().
    const LogSet& logs_with(Index count) const { return tree_[prefixes_[static_cast<std::size_t>(count)]].extensions; }
    // The logs that the node can have once the entries up to `index` are committed.
    const LogSet& logs_after_commit(NodeId node, Index index) const {
        return logs_with(std::min(index, common_[node]));
    }

    // Returns the indexes up to which it is worth trying that the leader of this term commits, the most promising
    // first. 0 stands for no commit.
    std::vector<Index> commits_to_try(const State& state, const LogTree::KnownTerm& term) const;
    // Returns the state after a leadership in which the leader commits up to `commits`, or nothing if that is 0.
    State after(State state, const Election& election, Index commits) const;

    // Returns false if the leaders of the terms from `next_term` on cannot commit what is missing.
    bool is_promising(const State& state, Term next_term) const;
    bool is_goal(const State& state) const;

  private:
    // The goal needs the entries up to `index` to be committed in `last_term` or earlier. That is 0 if no term can do.
    struct Deadline {
        Index index = 0;
        Term last_term = 0;
    };

    // Returns the lowest index up to which the term's leader can commit, if that includes `wanted`, or else 0.
    Index commit_that_covers(Index wanted, const LogTree::KnownTerm& term) const;
    Term last_term_that_covers(Index wanted, Term max_term) const;
    bool has_restarted(const State& state, const Election& election) const;
    bool is_sitting(NodeId node, Term term) const;

    const ClusterState& cluster_;
    const LogTree& tree_;
    CommitGoal goal_;
    bool is_relaxed_;
    Terms majority_;
    std::vector<LogId> prefixes_;                 // of `majority_`, by length
    std::array<Index, raft::kMaxNodes> common_{}; // by node: how much of `majority_` it has in the end
    std::array<Term, raft::kMaxNodes> term_limits_{};
    Index highest_wanted_ = 0;
    std::vector<Deadline> deadlines_;
};

} // namespace practice::inline abi::detail
