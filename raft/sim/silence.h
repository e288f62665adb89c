// How long a node has heard nothing.
#pragma once

#include "raft/sim/world.h"

namespace sim {

// So much has passed by the node's own clock.
inline Time by_clock(const Server& server, Time passed) {
    return server.clock == 100 ? passed : passed * server.clock / 100;
}

// And so long it takes until so much has passed by it.
inline Time until_clock(const Server& server, Time passes) {
    return server.clock == 100 ? passes : passes * 100 / server.clock;
}

// Is the shortest election timeout over since the node's timer was armed? What a follower last heard of its leader is
// old then. By hand time stands still, and only the node's own timer, when it is fired, ends it.
inline bool is_timeout_over(const World& world, NodeId node) {
    const Server& server = world.servers[node];
    const bool by_hand = world.config.pace == Pace::ByHand;
    const Time passed = by_hand ? server.timer_standing.passed : world.now - server.timer_armed;
    return by_clock(server, passed) >= world.config.timing.election.least;
}

} // namespace sim
