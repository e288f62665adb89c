// What would stop a request if it arrived now. A copy of the node handles it, so the result takes disabled rules and
// mistakes into account, and is the reason that the event would give (raft/history/decision.h).
#pragma once

#include <optional>

#include "raft/sim/vote_request.h"
#include "raft/sim/world.h"
#include "raft/why/answers/statement.h"

namespace why {
RAFTARIUM_ABI_BEGIN

// Returns why the voter would refuse the request by the rules of Figure 2, or nullopt if it would grant it. For an
// imported trace, this compares the terms, votes and logs that it reports.
std::optional<Statement> obstacle_to_vote(const sim::World& world, raft::NodeId voter, raft::NodeId candidate,
                                          const sim::VoteRequest& request);

// Returns why the follower would reject every AppendEntries of the leader, or nullopt if it can accept one.
std::optional<Statement> obstacle_to_entries(const sim::World& world, raft::NodeId follower, raft::NodeId leader);

// Returns the mistake that keeps the leader from committing entries of which it has counted enough copies, if any.
std::optional<Statement> obstacle_to_commit(const sim::World& world, raft::NodeId leader);

// Sets the group of a tally that is further from its majority, and the mistake that lowers what the group needs.
// Returns whether the tally's nodes are enough.
bool set_quorum(Statement& tally, const raft::Configuration& configuration, const raft::Options& options);

RAFTARIUM_ABI_END
} // namespace why
