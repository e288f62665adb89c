// The conditions for a server to become a member (§6, thesis 4.2.1).
#pragma once

#include <vector>

#include "raft/why/answers/conditions.h"

namespace why {

// `leader`: it was asked to let the server join.
std::vector<Condition> needs_to_join(const sim::World& world, NodeId server, NodeId leader);

} // namespace why
