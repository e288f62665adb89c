// Finds an entry that is committed before any node knows it.
#pragma once

#include "raft/sim/world.h"

namespace why::inline abi {

// Returns whether the entry is committed, even if no node knows it yet: a majority's disks hold it, and it stays
// forever. Requires that no rule is disabled.
bool is_committed_unnoticed(const sim::World& world, const sim::EntryId& entry);

} // namespace why::inline abi
