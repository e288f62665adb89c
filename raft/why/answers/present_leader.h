// Who leads now. A leader that is cut off keeps its role when the others go on to later terms, but can no longer commit
// anything.
#pragma once

#include <optional>

#include "raft/sim/world.h"

namespace why {

// If a majority of those that the node counts is in later terms than its own, which is then over: the highest of them;
// otherwise 0. With a rule switched off an old leader may still commit, so no term is over.
raft::Term later_term(const sim::World& world, raft::NodeId node);

// The leader of the highest term, even if paused or if that term is over. With a rule switched off several may lead in
// it: then one that runs.
std::optional<raft::NodeId> newest_leader(const sim::World& world);

// The same, unless that term is over.
std::optional<raft::NodeId> present_leader(const sim::World& world);

// The same, if it is not paused.
std::optional<raft::NodeId> running_leader(const sim::World& world);

} // namespace why
