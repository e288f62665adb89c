// Which votes a node would get if it stood for election now.
#pragma once

#include <optional>

#include "raft/why/answers/conditions.h"
#include "raft/why/answers/played_election.h"

namespace why {

// The condition Need::WouldGetVotes. Requires that the node runs and does not lead. nullopt: the rule by which a node
// begins an election is switched off; or answers to its Pre-Vote come late, which count when it asks the next time.
std::optional<Condition> votes_if_it_stood(const sim::World& world, raft::NodeId node);

// Why the candidate has not got this vote at the end of its election, as it looks `now`; None: it has won without it.
Hindrance reason_at_end(const sim::World& now, const PlayedElection& played, raft::NodeId voter);

} // namespace why
