#include "raft/why/safety/voters.h"

#include <algorithm>
#include <tuple>

#include "raft/core/membership.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "raft/why/safety/present_leader.h"

namespace why::inline abi {
namespace {

// Returns the index of the newest committed configuration entry, or 0.
raft::Index newest_committed_change(const sim::World& world) {
    const raft::Log* committed = sim::Commitments(world).log();
    return committed == nullptr ? 0 : committed->last_configuration_index(0, world.committed.index);
}

} // namespace

bool link_works(const sim::World& world, raft::NodeId from, raft::NodeId to) {
    if (from == to) return true;
    const sim::Link& link = world.network.link(from, to);
    return !link.cut && link.loss_percent < 100;
}

bool are_linked(const sim::World& world, raft::NodeId a, raft::NodeId b) {
    return link_works(world, a, b) && link_works(world, b, a);
}

raft::NodeSet reachable_from(const sim::World& world, raft::NodeId node) {
    raft::NodeSet nodes;
    for (const sim::Server& other : world.servers) {
        if (is_running(other) && are_linked(world, node, other.node.id)) nodes.insert(other.node.id);
    }
    return nodes;
}

raft::NodeSet possible_senders(const sim::World& world, raft::NodeId node) {
    raft::NodeSet senders = reachable_from(world, node);
    const auto add_if_able_to_reply = [&](raft::NodeId other) {
        if (world.servers[other].up && link_works(world, other, node)) senders.insert(other);
    };
    for (const sim::InFlight* in_flight : world.network.in_flight()) {
        const raft::Message& message = in_flight->message;
        if (in_flight->lost || message.from == raft::kClientSide || message.to == raft::kClientSide) continue;
        if (raft::is_reply(message.body)) {
            if (message.to == node) senders.insert(message.from);
        } else if (message.from == node && !world.servers[message.to].paused) {
            add_if_able_to_reply(message.to);
        }
    }
    for (const sim::DiskWrite& write : world.writes) {
        for (const sim::DiskWrite::HeldMessage& held : write.held) {
            if (held.message.to == node && raft::is_reply(held.message.body)) add_if_able_to_reply(held.message.from);
        }
    }
    return senders;
}

bool can_start_election(const sim::World& world, raft::NodeId node) {
    const raft::Node& state = world.servers[node].node;
    return state.role != raft::Role::Follower || raft::can_campaign(state);
}

bool can_reply_in_time(const sim::World& world, raft::NodeId candidate, raft::NodeId voter) {
    if (world.config.time_mode == sim::TimeMode::Manual) return true; // no timer fires by itself
    const sim::Timing& timing = world.config.timing;
    const auto min_latency = [&](raft::NodeId from, raft::NodeId to) {
        const sim::Range* own = world.network.latency(from, to);
        return own != nullptr ? own->min : timing.latency.min;
    };
    const sim::Time timeout =
        sim::from_node_time(world.servers[candidate], sim::election_timeout(world, candidate).max);
    if (candidate == voter) return sim::disk_time(world, candidate) <= timeout;
    // Each of the two first writes the vote to its disk.
    const sim::Time writes = sim::disk_time(world, candidate) + sim::disk_time(world, voter);
    return min_latency(candidate, voter) + min_latency(voter, candidate) + writes <= timeout;
}

Voters reachable_voters(const sim::World& world) {
    Voters voters{};
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        if (!is_running(world.servers[node])) continue;
        voters[node] = reachable_from(world, node);
        for (raft::NodeId voter = 0; voter < world.node_count(); ++voter) {
            if (!can_reply_in_time(world, node, voter)) voters[node].remove(voter);
        }
    }
    return voters;
}

Voters possible_voters(const sim::World& world) {
    Voters voters = reachable_voters(world);
    for (const sim::Server& candidate : world.servers) {
        for (const sim::Server& voter : world.servers) {
            if (sim::log_of(voter).last_position() > sim::log_of(candidate).last_position())
                voters[candidate.node.id].remove(voter.node.id);
        }
    }
    return voters;
}

raft::Configuration deciding_members(const sim::World& world) {
    if (!sim::Capabilities(world).knows_configurations()) return sim::configuration_of(world);
    if (const auto leader = present_leader(world)) {
        const raft::Configuration& configuration = world.servers[*leader].node.configuration;
        if (configuration.quorum(reachable_from(world, *leader).union_with({*leader})).is_reached())
            return configuration;
    }
    const Voters voters = possible_voters(world);
    for (const sim::Server& server : world.servers) {
        const raft::Configuration& configuration = server.node.configuration;
        const bool may_lead = server.up && raft::can_campaign(server.node);
        if (may_lead && configuration.quorum(voters[server.node.id]).is_reached()) return configuration;
    }
    const sim::Server& newest = *std::ranges::max_element(world.servers, {}, [&](const sim::Server& server) {
        return std::tuple(is_running(server), reachable_from(world, server.node.id).size(),
                          sim::log_of(server).last_position());
    });
    const raft::Index changed = newest_committed_change(world);
    const bool knows_change = newest.up && newest.node.configuration_index >= changed;
    if (changed != 0 && !knows_change)
        return raft::configuration_of(sim::Commitments(world).log()->at(changed).command);
    return newest.up ? newest.node.configuration : raft::Configuration{raft::initial_members(world.config.options), {}};
}

std::vector<MembersInLogs> members_in_logs(const sim::World& world) {
    const raft::Index changed = newest_committed_change(world);
    std::vector<MembersInLogs> all;
    for (const sim::Server& server : world.servers) {
        const raft::Node& node = server.node;
        if (!sim::has_timer(server) || server.paused || node.configuration_index < changed) continue;
        auto same = std::ranges::find(all, node.configuration, &MembersInLogs::configuration);
        if (same == all.end()) same = all.insert(same, {node.configuration, {}});
        same->nodes.insert(node.id);
    }
    return all;
}

raft::NodeSet members_in_any_log(const sim::World& world) {
    raft::NodeSet all = all_members(deciding_members(world));
    for (const MembersInLogs& view : members_in_logs(world))
        all = all.union_with(all_members(view.configuration));
    return all;
}

} // namespace why::inline abi
