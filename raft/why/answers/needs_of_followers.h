// The conditions for a node to get the leader's log, and to learn that an entry is committed (§5.3).
#pragma once

#include <optional>
#include <vector>

#include "raft/why/answers/conditions.h"

namespace why {

std::vector<Condition> needs_to_know(const sim::World& world, NodeId node, raft::Index index);

// To get the log of this leader.
std::vector<Condition> needs_of_log(const sim::World& world, NodeId follower, std::optional<NodeId> leader);

} // namespace why
