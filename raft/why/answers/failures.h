// Computes how many more node failures the cluster tolerates, and what limits that number.
#pragma once

#include "raft/why/answers/conditions.h"

namespace why {

// Returns how many more arbitrary nodes may stop while the others can still elect a leader and commit, or -1 if they
// already cannot.
int failures_survived(const sim::World& world);

// Returns Need::MoreThanMajority or Need::AnyMajority, with the faults of nodes and links. Requires that no further
// failure is tolerated.
Condition need_to_survive(const sim::World& world);

} // namespace why
