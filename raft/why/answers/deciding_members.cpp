#include "raft/why/answers/deciding_members.h"

#include <algorithm>
#include <tuple>

#include "raft/core/membership.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "raft/why/answers/hindrance.h"
#include "raft/why/answers/log_comparison.h"
#include "raft/why/answers/present_leader.h"

namespace why {
namespace {

// The index of the newest committed entry that changes the members; 0: there is none.
raft::Index newest_committed_change(const sim::World& world) {
    const raft::Log* committed = sim::Commitments(world).log();
    return committed == nullptr ? 0 : committed->last_configuration_index(0, world.committed.index);
}

} // namespace

bool answers_in_time(const sim::World& world, raft::NodeId candidate, raft::NodeId voter) {
    if (world.config.time_mode == sim::TimeMode::Manual) return true; // no timer runs out by itself
    const sim::Timing& timing = world.config.timing;
    const auto fastest = [&](raft::NodeId from, raft::NodeId to) {
        const sim::Range* own = world.network.latency(from, to);
        return own != nullptr ? own->min : timing.latency.min;
    };
    const sim::Time waits = timing.election.max * 100 / world.servers[candidate].clock_percent;
    if (candidate == voter) return timing.disk <= waits;
    // Each of them first writes the vote to its disk.
    return fastest(candidate, voter) + fastest(voter, candidate) + 2 * timing.disk <= waits;
}

std::array<raft::NodeSet, raft::kMaxNodes> reached_voters(const sim::World& world) {
    std::array<raft::NodeSet, raft::kMaxNodes> voters{};
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        for (raft::NodeId voter = 0; voter < world.node_count(); ++voter) {
            const bool linked = hindrance_between(world, node, voter) == Hindrance::None &&
                                hindrance_to(world, voter, node) == Hindrance::None &&
                                answers_in_time(world, node, voter);
            if (linked) voters[node].insert(voter);
        }
    }
    return voters;
}

std::array<raft::NodeSet, raft::kMaxNodes> possible_voters(const sim::World& world) {
    auto voters = reached_voters(world);
    for (const sim::Server& candidate : world.servers) {
        for (const sim::Server& voter : world.servers) {
            if (more_up_to_date(sim::log_of(voter), sim::log_of(candidate))) {
                voters[candidate.node.id].remove(voter.node.id);
            }
        }
    }
    return voters;
}

raft::Configuration deciding_members(const sim::World& world) {
    if (!sim::Capabilities(world).knows_configurations()) return sim::configuration_of(world);
    if (const auto leader = present_leader(world)) {
        const raft::Configuration& its = world.servers[*leader].node.configuration;
        raft::NodeSet linked{*leader};
        for (const sim::Server& server : world.servers) {
            if (hindrance_between(world, *leader, server.node.id) == Hindrance::None) linked.insert(server.node.id);
        }
        if (its.quorum(linked).is_reached()) return its;
    }
    const auto voters = possible_voters(world);
    for (const sim::Server& server : world.servers) {
        const raft::Configuration& its = server.node.configuration;
        const bool may_lead = server.up && raft::can_campaign(server.node);
        if (may_lead && its.quorum(voters[server.node.id]).is_reached()) return its;
    }
    // Nobody can win now. What most of those know that are still in touch is in force, unless a later change is
    // committed.
    const auto rank = [&](const sim::Server& server) {
        const bool runs = server.up && !server.paused;
        int linked = 0;
        for (const sim::Server& other : world.servers)
            linked += hindrance_between(world, server.node.id, other.node.id) == Hindrance::None ? 1 : 0;
        return std::tuple(runs, linked, server.node.log.last_term(), server.node.log.last_index());
    };
    const sim::Server& newest = *std::ranges::max_element(world.servers, {}, rank);
    const raft::Index changed = newest_committed_change(world);
    const bool knows = newest.up && newest.node.configuration_index >= changed;
    if (changed != 0 && !knows) return raft::configuration_of(sim::Commitments(world).log()->at(changed).command);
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

} // namespace why
