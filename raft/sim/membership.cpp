#include "raft/sim/membership.h"

#include <algorithm>

#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"

namespace sim::inline abi {

namespace {

// Returns whether the cluster counts the server, or its leader is about to add it.
bool is_wanted(const World& world, raft::NodeId node) {
    if (configuration_of(world).contains(node)) return true;
    const auto adds_node = [node](const Server& server) { return server.node.target_members.contains(node); };
    const auto leader = leader_even_if_paused(world);
    if (leader && Capabilities(world).knows_state(*leader)) return adds_node(world.servers[*leader]);
    // In an imported trace, followers list the learners too.
    return !Capabilities(world).knows_configurations() && std::ranges::any_of(world.servers, adds_node);
}

// Returns whether a leader or a candidate counts the server, by a configuration that the server has not received.
bool is_counted_by_newer_configuration(const World& world, raft::NodeId node) {
    return std::ranges::any_of(world.servers, [&](const Server& other) {
        return other.up && other.node.role != raft::Role::Follower && other.node.configuration.contains(node) &&
               other.node.configuration_index > world.servers[node].node.configuration_index;
    });
}

} // namespace

bool is_member(const World& world, raft::NodeId node) {
    if (!Capabilities(world).knows_configurations()) return configuration_of(world).contains(node);
    return world.servers[node].node.configuration.contains(node);
}

Membership membership_of(const World& world, raft::NodeId node) {
    if (is_member(world, node)) return Membership::Member;
    const bool is_counted =
        Capabilities(world).knows_configurations() && is_counted_by_newer_configuration(world, node);
    return is_counted || is_wanted(world, node) ? Membership::Learner : Membership::Outside;
}

bool has_missed_its_removal(const World& world, raft::NodeId node) {
    if (!is_member(world, node) || is_wanted(world, node)) return false;
    const raft::Log* committed = Commitments(world).log();
    const raft::Index index = committed == nullptr ? 0 : committed->last_configuration_index(0, world.committed.index);
    return index > world.servers[node].node.configuration_index &&
           !raft::configuration_of(committed->at(index).command).contains(node);
}

} // namespace sim::inline abi
