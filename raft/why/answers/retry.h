// A client's request in the logs, and what comes of it if the client sends it again (§8).
#pragma once

#include "raft/sim/world.h"

namespace why {

// The index of the newest entry with the client's current request; 0: the log has none.
raft::Index entry_of(const raft::Log& log, const sim::Client& client);

// True if the client of this entry still waits, and the node that it would reach would append its request once more.
bool would_append_again(const sim::World& world, raft::NodeId node, raft::Index index);

} // namespace why
