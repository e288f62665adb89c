// The conditions for getting one node's vote, in the order in which the voter checks (Figure 2, RequestVote).
#pragma once

#include <vector>

#include "raft/why/answers/conditions.h"

namespace why {

std::vector<Condition> needs_of_vote(const sim::World& world, NodeId voter, NodeId candidate);

} // namespace why
