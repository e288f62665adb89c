// The conditions for becoming leader (§5.2, §5.4.1).
#pragma once

#include <vector>

#include "raft/why/answers/conditions.h"

namespace why {

Condition runs(const sim::World& world, NodeId node);

std::vector<Condition> needs_to_lead(const sim::World& world, NodeId node);
std::vector<Condition> needs_of_any_leader(const sim::World& world);

// For a claim about a node that does not run: what else is missing once it does, of a leader that it hears. `commits`:
// and that a majority hears.
std::vector<Condition> lacks_when_it_runs(const sim::World& world, NodeId node, bool commits);

// Need::MajorityConnected for this node.
Condition majority_connected(const sim::World& world, NodeId node);

// The same for the node that can exchange messages with the most other running nodes.
Condition most_that_talk(const sim::World& world);

} // namespace why
