#include "raft/sim/initial_state.h"

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

#include "raft/core/membership.h"
#include "raft/sim/logs.h"

namespace sim::inline abi {
namespace {

// Returns the index after the log's last entry of a term below `term`.
raft::Index first_index_from_term(const raft::Log& log, raft::Term term) {
    raft::Index index = log.last_index();
    while (index > 0 && log.term_at(index) >= term)
        --index;
    return index + 1;
}

class InitialStateCheck {
  public:
    explicit InitialStateCheck(const Config& config)
        : config_(config),
          disks_(config.disks),
          counts_majorities_(
              config.options.is_correct_raft() && config.options.initial_members.empty() &&
              std::ranges::none_of(disks_, [](const raft::Disk& disk) { return disk.log.may_have_configuration(); })) {}

    std::optional<StateProblem> check_leader(NodeId leader) const {
        const raft::Disk& disk = disks_[leader];
        const raft::Term term = disk.current_term;
        if (term == 0) return StateProblem{StateFault::LeaderInTermZero, leader};
        if (!raft::can_campaign(raft::start_from(disk, leader, config_.options)))
            return StateProblem{.fault = StateFault::LeaderIsNoMember, .node = leader, .term = term};
        if (const NodeId first = initial_leader(config_, term); first != leader)
            return StateProblem{.fault = StateFault::TwoLeaders, .node = leader, .other = first, .term = term};
        if (!counts_majorities_) return std::nullopt;
        raft::NodeSet voters;
        for (NodeId node = 0; node < disks_.size(); ++node) {
            const raft::Disk& other = disks_[node];
            const raft::Index last = first_index_from_term(other.log, term + 1) - 1;
            if (other.log.term_at(last) == term && !contains_entry(disk.log, {last, term}))
                return StateProblem{StateFault::LeaderLacksEntry, leader, node, last, term};
            if (other.current_term > term || (other.current_term == term && other.voted_for == leader))
                voters.insert(node);
        }
        if (voters.contains(leader) && is_majority(voters)) return std::nullopt;
        return StateProblem{.fault = StateFault::LeaderWithoutVotes, .node = leader, .term = term, .nodes = voters};
    }

    // An entry is committed by the leader of its own term, or together with an entry of a later term (§5.4.2). This
    // tries each such term in turn.
    std::optional<StateProblem> check_commit_index(NodeId node) const {
        const InitialState state = initial_state(config_, node);
        const raft::Log& log = disks_[node].log;
        const raft::Index index = state.commit_index;
        const auto make_problem = [&](StateFault fault, NodeId other = raft::kNobody, raft::Term term = 0) {
            return StateProblem{fault, node, other, index, term};
        };
        if (index > log.last_index()) return make_problem(StateFault::CommitBeyondLog);
        if (!counts_majorities_) return std::nullopt;
        if ((state.is_leader || index > 0) && index < minimum_of_single_leader(node))
            return make_problem(StateFault::SingleLeaderIsBehind);
        if (index == 0) return std::nullopt;
        StateProblem problem = make_problem(StateFault::CommitWithoutMajority);
        problem.nodes = holders_of({index, log.term_at(index)});
        for (const EntryId& entry : committing_entries(node, index)) {
            const NodeId leader = initial_leader(config_, entry.term);
            if (leader == node && entry.index > index) continue; // its commit index would be higher
            if (const auto later = later_leader_without(entry)) {
                if (entry.index == index)
                    problem = make_problem(StateFault::LaterLeaderLacksEntry, later->node, later->term);
            } else if (disks_[node].current_term < entry.term) {
                return make_problem(StateFault::CommitInLaterTerm, raft::kNobody, entry.term);
            } else if (leader != raft::kNobody && initial_state(config_, leader).commit_index < entry.index) {
                problem = make_problem(StateFault::CommitAboveLeader, leader, entry.term);
            } else {
                return std::nullopt;
            }
        }
        return problem;
    }

    // Returns the entries that a majority stores, and whose commit would cover the node's entry at `index`: that entry
    // itself, and the first one of each later term.
    std::vector<EntryId> committing_entries(NodeId node, raft::Index index) const {
        const EntryId covered{index, disks_[node].log.term_at(index)};
        std::vector<EntryId> longest;
        for (const raft::Disk& disk : disks_) {
            if (!contains_entry(disk.log, covered)) continue;
            std::vector<EntryId> entries;
            for (raft::Index at = index; at <= disk.log.last_index(); ++at) {
                const EntryId entry{at, disk.log.term_at(at)};
                if (at > index && entry.term == disk.log.term_at(at - 1)) continue;
                if (!is_majority(holders_of(entry))) break;
                entries.push_back(entry);
            }
            if (entries.size() > longest.size()) longest = std::move(entries);
        }
        return longest;
    }

    raft::Index minimum_of_single_leader(NodeId leader) const {
        const raft::Disk& disk = disks_[leader];
        return disks_.size() == 1 && disk.log.last_term() == disk.current_term ? disk.log.last_index() : 0;
    }

  private:
    struct LaterLeader {
        NodeId node; // it leads the term, or has an entry of it
        raft::Term term;
    };

    bool is_majority(raft::NodeSet nodes) const { return nodes.size() >= raft::majority_of(config_.options.nodes); }

    raft::NodeSet holders_of(const EntryId& entry) const {
        raft::NodeSet holders;
        for (NodeId node = 0; node < disks_.size(); ++node) {
            if (contains_entry(disks_[node].log, entry)) holders.insert(node);
        }
        return holders;
    }

    // By Leader Completeness (§5.4.3), such a leader proves that the entry was not committed in its own term.
    std::optional<LaterLeader> later_leader_without(const EntryId& entry) const {
        for (NodeId node = 0; node < disks_.size(); ++node) {
            const raft::Disk& disk = disks_[node];
            const raft::Term term = initial_state(config_, node).is_leader ? disk.current_term : disk.log.last_term();
            if (term > entry.term && !contains_entry(disk.log, entry)) return LaterLeader{node, term};
        }
        return std::nullopt;
    }

    const Config& config_;
    std::span<const raft::Disk> disks_;
    const bool counts_majorities_;
};

} // namespace

std::optional<StateProblem> find_state_problem(const Config& config) {
    if (config.initial_states.empty()) return std::nullopt;
    const InitialStateCheck check(config);
    for (NodeId node = 0; node < config.options.nodes; ++node) {
        if (!initial_state(config, node).is_leader) continue;
        if (auto problem = check.check_leader(node)) return problem;
    }
    for (NodeId node = 0; node < config.options.nodes; ++node) {
        if (auto problem = check.check_commit_index(node)) return problem;
    }
    return std::nullopt;
}

raft::NodeSet initial_leaders(const Config& config) {
    raft::NodeSet leaders;
    for (NodeId node = 0; node < config.initial_states.size(); ++node) {
        if (config.initial_states[node].is_leader) leaders.insert(node);
    }
    return leaders;
}

void complete_commit_indexes(Config& config, raft::NodeSet known) {
    const InitialStateCheck check(config);
    for (NodeId node = 0; node < config.initial_states.size(); ++node) {
        InitialState& state = config.initial_states[node];
        if (state.is_leader && !known.contains(node))
            state.commit_index = std::max(state.commit_index, check.minimum_of_single_leader(node));
    }
    for (NodeId node = 0; node < config.initial_states.size(); ++node) {
        if (!known.contains(node) || !check.check_commit_index(node)) continue;
        const raft::Index index = config.initial_states[node].commit_index;
        if (index == 0 || index > config.disks[node].log.last_index()) continue;
        for (const EntryId& entry : check.committing_entries(node, index)) {
            const NodeId leader = initial_leader(config, entry.term);
            if (leader == raft::kNobody || known.contains(leader)) continue;
            raft::Index& commit_index = config.initial_states[leader].commit_index;
            const raft::Index before = std::exchange(commit_index, std::max(commit_index, entry.index));
            if (!check.check_commit_index(node)) break;
            commit_index = before;
        }
    }
}

raft::VolatileState initial_volatile_state(const Config& config, NodeId node) {
    const raft::Disk& disk = config.disks[node];
    raft::VolatileState state{.commit_index = initial_state(config, node).commit_index,
                              .leader = initial_leader(config, disk.current_term)};
    if (state.leader != node) return state;
    const raft::Index first_own = first_index_from_term(disk.log, disk.current_term);
    for (NodeId peer = 0; peer < config.options.nodes; ++peer) {
        const raft::Disk& other = config.disks[peer];
        // A leader can have inherited a commit index below its own entries, without any reply.
        const bool has_replied = state.commit_index >= first_own && other.current_term >= disk.current_term;
        const raft::Index common = first_difference(disk.log, other.log) - 1;
        state.match_index[peer] = has_replied && common >= state.commit_index ? state.commit_index : 0;
        state.next_index[peer] = std::max(state.match_index[peer] + 1, first_own);
    }
    state.match_index[node] = disk.log.last_index();
    return state;
}

} // namespace sim::inline abi
