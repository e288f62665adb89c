// How many more nodes may fail, and why not more.
#pragma once

#include "raft/why/conditions.h"

namespace why {

// How many more nodes may stop, whichever they are, so that the others can still elect a leader and commit; -1: they
// cannot even now.
int failures_survived(const sim::World& world);

// Need::MoreThanMajority or Need::AnyMajority, with what is wrong with nodes and links. Requires that no node may fail.
Condition need_to_survive(const sim::World& world);

} // namespace why
