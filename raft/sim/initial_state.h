// The leaders and commit indexes with which a run begins (Config::initial_states): checks that compare them with the
// initial disks, and defaults. As in disk_check.h, passing does not prove that Raft can reach the state.
#pragma once

#include <cstdint>
#include <optional>

#include "raft/sim/config.h"

namespace sim::inline abi {

enum class StateFault : std::uint8_t {
    // `node` cannot be the leader of `term`:
    LeaderInTermZero,
    LeaderIsNoMember,
    TwoLeaders,         // `other` leads that term too
    LeaderLacksEntry,   // `other` has an entry of that term at `index`, which only its leader can have created
    LeaderWithoutVotes, // only `nodes` can have voted for it
    // `node` cannot have the commit index `index`:
    CommitBeyondLog,
    CommitWithoutMajority, // only `nodes` store the entry
    LaterLeaderLacksEntry, // `other` shows that the leader of `term` lacked the entry, and no later entry commits it
    CommitInLaterTerm,     // the entry cannot have been committed before `term`, which the node has not reached
    CommitAboveLeader,     // no leader before `other`, which leads `term`, can have committed it; nor has that one
    SingleLeaderIsBehind,  // it is the whole cluster, so it commits each of its entries at once
};

// Fields that do not apply to the fault keep their defaults.
struct StateProblem {
    StateFault fault{};
    raft::NodeId node = raft::kNobody;
    raft::NodeId other = raft::kNobody;
    raft::Index index = 0;
    raft::Term term = 0;
    raft::NodeSet nodes = {};

    bool is_about_commit() const { return fault >= StateFault::CommitBeyondLog; }
    friend bool operator==(const StateProblem&, const StateProblem&) = default;
};

// Returns the first problem, if any. Requires disks that obey Log Matching. If the cluster is not correct Raft or has
// servers that are not members, it leaves out the checks that count a majority.
std::optional<StateProblem> find_state_problem(const Config& config);

raft::NodeSet initial_leaders(const Config& config);

// Gives each leader that is not in `known` the lowest commit index that the other nodes' commit indexes require.
void complete_commit_indexes(Config& config, raft::NodeSet known);

// Returns the state that the node has in addition to its disk when the run begins. A leader is assumed to know of a
// follower's copies only as far as its commit index shows, and to send the entries of its term next.
raft::VolatileState initial_volatile_state(const Config& config, raft::NodeId node);

} // namespace sim::inline abi
