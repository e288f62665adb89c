// Computes how many more node failures the cluster tolerates, and what limits that number.
#pragma once

#include "raft/sim/world.h"

namespace why::inline abi {

// Returns how many more arbitrary nodes may stop while the others can still elect a leader and commit, or -1 if they
// already cannot.
int failures_survived(const sim::World& world);

// Returns whether that number would be higher if no voter had a more up-to-date log than a candidate.
bool logs_limit_failures(const sim::World& world);

} // namespace why::inline abi
