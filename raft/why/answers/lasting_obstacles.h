// What keeps a node from winning an election however the race for votes goes: its log, the timing, or a term that is
// already decided. Each is a fact at the time of the question.
#pragma once

#include <optional>

#include "raft/history/run.h"
#include "raft/sim/world.h"
#include "raft/why/answers/statement.h"

namespace why::inline abi {

// If the node needs the vote of a member whose log is more up to date, returns a statement that lists all such members.
// Returns nullopt if a flaw may let it win all the same.
std::optional<Statement> outdated_log(const sim::World& world, raft::NodeId node);

// If the node reaches a majority, but needs a vote that may take longer than it waits, returns both durations. That
// explains something only if an election of the run does time out, which the caller must check.
std::optional<Statement> slow_votes(const sim::World& world, raft::NodeId node);

// If another node has won the candidate's term or has a majority of its votes, says as much as is known about that.
// `world` is the world at `position`.
std::optional<Statement> decided_term(const history::Run& run, history::BranchTime position, const sim::World& world,
                                      raft::NodeId candidate);

} // namespace why::inline abi
