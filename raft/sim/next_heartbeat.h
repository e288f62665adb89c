// What a leader's timer is about to do.
#pragma once

#include "raft/core/node.h"

namespace sim {

// False if the leader would send nothing if its timer fired now: it has no follower, that rule is switched off, or it
// would step down because no majority has answered it (thesis 6.2).
inline bool would_send_heartbeat(const raft::Node& leader) {
    const raft::Configuration& members = leader.configuration;
    const raft::NodeSet all = members.members.and_also(members.old_members).and_also(leader.wanted);
    if (all.without({leader.id}).empty()) return false;
    if (leader.options.switched_off.contains(raft::Rule::HeartbeatWhenDue)) return false;
    const bool looks = leader.options.additions.contains(raft::Rule::StepDownUnheard) &&
                       leader.heartbeats + 1 >= leader.options.heartbeats_in_timeout;
    return !looks || members.quorum(leader.answered.and_also({leader.id})).is_reached();
}

} // namespace sim
