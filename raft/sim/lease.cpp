#include "raft/sim/lease.h"

#include "raft/core/client.h"
#include "raft/sim/world.h"

namespace sim::inline abi {
namespace {

bool is_message_from_leader(const raft::Node& node, const raft::Event& event) {
    const auto* received = std::get_if<raft::Received>(&event);
    if (received == nullptr) return false;
    const raft::Message& message = received->message;
    const bool is_from_leader = std::holds_alternative<raft::AppendEntries>(message.body) ||
                                std::holds_alternative<raft::InstallSnapshot>(message.body);
    return is_from_leader && message.from == node.leader && message.term == node.current_term;
}

} // namespace

Time lease_expiry(const World& world, raft::NodeId leader) {
    const Server& server = world.servers[leader];
    if (server.lease.since == kNever) return 0;
    return server.lease.since + from_node_time(server, lease_duration({.election = election_timeouts(world)}));
}

bool has_lease(const World& world, raft::NodeId node) {
    const Server& server = world.servers[node];
    if (!server.node.options.extensions.contains(raft::Rule::ReadByLease)) return false;
    if (world.config.time_mode == TimeMode::Manual) return false; // time is frozen
    if (server.node.role == raft::Role::Leader) return world.now < lease_expiry(world, node);
    return server.lease.heard_at != kNever &&
           to_node_time(server, world.now - server.lease.heard_at) < election_timeouts(world).min;
}

void update_lease(World& world, const raft::Event& event, raft::NodeId id, raft::Round round_before) {
    Server& server = world.servers[id];
    const raft::Node& node = server.node;
    Lease& lease = server.lease;
    if (node.role != raft::Role::Leader) {
        lease = {.heard_at = is_message_from_leader(node, event) ? world.now : lease.heard_at};
        return;
    }
    if (world.config.time_mode == TimeMode::Manual) return;
    if (lease.renewal_round != 0 &&
        node.configuration.quorum(raft::nodes_that_confirmed(node, lease.renewal_round)).is_reached()) {
        lease.since = lease.renewal_sent_at;
        lease.renewal_round = 0;
    }
    if (lease.renewal_round == 0 && node.reads.round != round_before) {
        lease.renewal_round = node.reads.round;
        lease.renewal_sent_at = world.now;
    }
}

void revoke_leases(World& world) {
    for (Server& server : world.servers)
        server.lease = {.heard_at = server.lease.heard_at};
}

} // namespace sim::inline abi
