// Which node leads now. A leader that is cut off keeps its role while the others move on to later terms, but it can no
// longer commit anything.
#pragma once

#include <optional>

#include "raft/sim/world.h"

namespace why::inline abi {

// Returns the highest term among the node's members if so many are in later terms that it has no majority. Otherwise
// returns 0, and also if a flaw may let an old leader still commit.
raft::Term later_term(const sim::World& world, raft::NodeId node);

// Returns the leader of the highest term, even if it is paused or that term is over. If a disabled rule lets several
// nodes lead that term, prefers one that is not paused.
std::optional<raft::NodeId> newest_leader(const sim::World& world);

// Like newest_leader, but returns nullopt if that term is over.
std::optional<raft::NodeId> present_leader(const sim::World& world);

} // namespace why::inline abi
