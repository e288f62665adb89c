// Predicts what the leader can do next: transfer leadership or send a heartbeat.
#pragma once

#include <cstdint>
#include <optional>

#include "raft/core/node.h"
#include "raft/sim/world.h"

namespace sim {

// The reason why leadership cannot be transferred to a node.
enum class TransferObstacle : std::uint8_t {
    NoLeader,
    AlreadyLeader,
    Stopped,
    NotMember,
    InProgress, // a transfer to this node is already in progress
};

// Returns nullopt if the leader can transfer leadership to this node now (Ongaro's thesis, 3.10).
std::optional<TransferObstacle> find_transfer_obstacle(const World& world, NodeId transferee);

// Returns false if the leader would send nothing if its timer fired now: it has no followers, the heartbeat rule is
// disabled, or it would step down because no majority has responded (thesis 6.2).
inline bool would_send_heartbeat(const raft::Node& leader) {
    const raft::Configuration& configuration = leader.configuration;
    const raft::NodeSet replicas =
        configuration.members.union_with(configuration.old_members).union_with(leader.target_members);
    if (replicas.without({leader.id}).empty()) return false;
    if (leader.options.disabled_rules.contains(raft::Rule::HeartbeatWhenDue)) return false;
    const bool checks_quorum = leader.options.extensions.contains(raft::Rule::CheckQuorum) &&
                               leader.heartbeats_since_check + 1 >= leader.options.heartbeats_in_timeout;
    return !checks_quorum || configuration.quorum(leader.recently_active.union_with({leader.id})).is_reached();
}

} // namespace sim
