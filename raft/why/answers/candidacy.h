// Whether a node stands for election, and if not, when it will (§5.2).
#pragma once

#include "raft/sim/capabilities.h"
#include "raft/why/answers/conditions.h"

namespace why {

inline bool is_candidate(const sim::Server& server) {
    return server.up && server.node.role == raft::Role::Candidate;
}

// True if time passes by itself, so that a copy of the world can be played on.
inline bool is_timed(const sim::World& world) {
    return world.config.time_mode == sim::TimeMode::Timed && sim::Capabilities(world).can_simulate();
}

// Need::Stands; or Need::ToldToStand, if a leader hands over to the node before its timer runs out.
Condition candidacy_of(const sim::World& world, NodeId node);

} // namespace why
