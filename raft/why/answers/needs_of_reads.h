// What it takes until a leader answers a GET without a log entry (§8, thesis 6.4).
#pragma once

#include <vector>

#include "raft/why/answers/conditions.h"

namespace why {

// The read that waits at this leader for the newest request of the client; nullptr if none does.
const raft::WaitingRead* waiting_read(const raft::Node& leader, const sim::Client& client);

std::vector<Condition> needs_of_read(const sim::World& world, NodeId leader, const raft::WaitingRead& read);

// Does a GET wait at the leader that the client asked, although leaders answer at once while they have a lease?
bool found_no_lease(const sim::World& world, const sim::Client& client);

} // namespace why
