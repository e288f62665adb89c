// What would stop a request if it arrived now. A copy of the node handles it, so the result takes disabled rules and
// mistakes into account, and is the reason that the event would give (raft/history/decision.h).
#pragma once

#include <optional>

#include "raft/sim/vote_request.h"
#include "raft/sim/world.h"
#include "raft/why/answers/statement.h"

namespace why::inline abi {

// Returns why the voter would refuse the request by the rules of Figure 2, or nullopt if it would grant it. For an
// imported trace, this compares the terms, votes and logs that it reports.
std::optional<Statement> obstacle_to_vote(const sim::World& world, raft::NodeId voter, raft::NodeId candidate,
                                          const sim::VoteRequest& request);

// Returns why the follower would reject every AppendEntries of the leader, or nullopt if it can accept one.
std::optional<Statement> obstacle_to_entries(const sim::World& world, raft::NodeId follower, raft::NodeId leader);

// If the leader has counted enough copies of an entry and a mistake keeps it from committing, returns that mistake.
std::optional<Statement> obstacle_to_commit(const sim::World& world, raft::NodeId leader);

// Fills in `group`, `members` and `mistake` of the tally, and returns whether its nodes are enough. In joint consensus,
// the group is the one that is further from its majority.
bool set_quorum(Statement& tally, const raft::Configuration& configuration, const raft::Options& options);

} // namespace why::inline abi
