// Compares two worlds of the same cluster, such as two branches of a run at the same time.
#pragma once

#include "raft/sim/target.h"
#include "raft/sim/world.h"

namespace sim::inline abi {

// Returns whether the target looks different in the two worlds. A target that exists only in `world` differs. For a
// node, this compares whether it is up or paused, its role and term, its vote and the votes it received, its commit
// index and its value; for a stopped node, the term and vote on its disk. Log entries are separate targets. Messages
// match if they were sent identically at the same time, whatever their ids. A TimeTarget never differs.
bool differs(const World& world, const World& other_world, const Target& target);

} // namespace sim::inline abi
