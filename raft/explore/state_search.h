// The fast search. A state is a few numbers: the safety record, a process for each node, and the set of messages that
// may still arrive. States that differ only in the names of the nodes count as one.
#pragma once

#include <vector>

#include "raft/explore/safety_record.h"
#include "raft/explore/stale_messages.h"

namespace explore::inline abi {

class StateSearch final : public Search {
  public:
    explicit StateSearch(SearchTask task);

    Status advance(std::uint64_t work) override;
    std::vector<Move> moves() override { return moves_to(states_.newest()); }
    std::uint64_t state_count() const override { return states_.size(); }
    std::size_t depth() const override { return depth_; }
    std::size_t bytes() const override;
    bool proves() const override { return proves_; }

    // Returns one state for each combination of node states, those with fewer moves first.
    std::vector<StateSet::Position> states_with_distinct_nodes() const;
    std::vector<const raft::Node*> nodes_in(StateSet::Position position) const;
    std::vector<Move> moves_to(StateSet::Position position);

  private:
    // The record's id, then the processes by node, then the sorted messages.
    using State = StateSet::Words;

    // A move from a state. For a delivery, `move.message` is the key of the message.
    struct Step {
        const Move& move;
        const Transition& transition;
    };

    State initial_state(std::vector<MessageKey>& in_flight);
    template <class Visit>
    void for_each_successor(const State& state, bool only_deliveries, Visit visit);
    bool build_successor(const State& state, const Step& step);
    std::uint32_t next_record(const State& state, const Transition& transition);
    std::uint32_t free_variant(const State& state, NodeId writer) const;
    bool is_goal(const State& state, const Transition* last);

    const State& canonical(const State& state);
    std::span<const std::uint32_t> sorting_permutations(const State& state);
    void rename(const State& state, std::uint32_t permutation, State& renamed);

    std::span<const std::uint32_t> messages_in(const State& state) const {
        return std::span(state).subspan(1 + nodes_);
    }
    const raft::Node& node_in(const State& state, std::size_t node) const {
        return processes_.process(state[1 + node]).node;
    }

    bool proves_;
    SearchTask task_;
    GoalTraits traits_;
    std::size_t nodes_; // the number of nodes
    Processes processes_;
    StaleMessages stale_;
    Interner<SafetyRecord> records_;
    Memo record_after_;
    Memo record_without_old_terms_;

    std::vector<Permutation> permutations_; // the first is the identity; empty if the task is not symmetric
    std::vector<std::vector<std::uint32_t>> permutation_lists_;
    Memo permutation_list_of_order_;
    Memo renamed_;

    StateSet states_;
    StateSet expanded_nodes_;              // the states that were expanded, without their messages
    StateSet::Position next_ = 0;          // the state to expand next
    StateSet::Position last_of_depth_ = 0; // the last state that is `depth_` moves from the start
    std::size_t depth_ = 0;
    Status status_ = Status::Running;

    // Working memory.
    std::array<const raft::Node*, raft::kMaxNodes> present_nodes_{};
    std::vector<Move> local_moves_;
    State present_, successor_, best_, candidate_;
    sim::World goal_world_;
    std::array<ProcessId, raft::kMaxNodes> processes_in_goal_world_{};
};

} // namespace explore::inline abi
