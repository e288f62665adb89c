#include "raft/why/failures.h"

#include <algorithm>
#include <array>

#include "raft/why/deciding_members.h"
#include "raft/why/needs_of_members.h"

namespace why {
namespace {

// `voters`: who would vote for each node.
int failures_survived_with(const sim::World& world, const std::array<raft::NodeSet, raft::kMaxNodes>& voters) {
    const int nodes = world.node_count();
    int most = nodes; // one less than the fewest failures after which no node can be elected
    for (unsigned bits = 0; bits < 1U << nodes; ++bits) {
        const raft::NodeSet failed(static_cast<std::uint16_t>(bits));
        bool elects = false;
        for (NodeId node = 0; node < nodes && !elects; ++node) {
            elects = !failed.contains(node) && !never_stands(world, node) &&
                     world.servers[node].node.configuration.quorum(voters[node].without(failed)).is_reached();
        }
        if (!elects) most = std::min(most, failed.size() - 1);
    }
    return most;
}

// A node that goes by other members than those in force is meant to be refused, so its voters stay as they are.
std::array<raft::NodeSet, raft::kMaxNodes> voters_whatever_their_logs(const sim::World& world) {
    auto voters = possible_voters(world);
    const auto reached = reached_voters(world);
    const raft::Configuration deciding = deciding_members(world);
    for (const sim::Server& server : world.servers) {
        if (server.node.configuration == deciding) voters[server.node.id] = reached[server.node.id];
    }
    return voters;
}

// All that are members for some node.
raft::NodeSet counted_by_any(const sim::World& world) {
    const raft::Configuration deciding = deciding_members(world);
    raft::NodeSet all = deciding.members.and_also(deciding.old_members);
    for (const MembersInLogs& some : members_in_logs(world))
        all = all.and_also(some.configuration.members).and_also(some.configuration.old_members);
    return all;
}

// What is wrong with this member, or between it and others that run.
Without fault_of(const sim::World& world, raft::NodeSet members, const sim::Server& server) {
    const NodeId node = server.node.id;
    const auto those = [&](auto is) {
        raft::NodeSet found;
        for (const sim::Server& other : world.servers) {
            if (members.contains(other.node.id) && is(other)) found.insert(other.node.id);
        }
        return found;
    };
    if (!server.up || server.paused) {
        const raft::NodeSet cut = those(
            [&](const sim::Server& other) { return fault_between(world, node, other.node.id) == Hindrance::Cut; });
        return {node, server.up ? Hindrance::Paused : Hindrance::Stopped,
                cut.empty() ? Hindrance::None : Hindrance::Cut};
    }
    for (const Hindrance by : {Hindrance::Cut, Hindrance::Lossy}) {
        const raft::NodeSet others = those([&](const sim::Server& other) {
            return other.up && !other.paused && fault_between(world, node, other.node.id) == by;
        });
        if (!others.empty()) return {.node = node, .by = by, .others = others};
    }
    if (!answers_in_time(world, node, node)) return {node, Hindrance::SlowDisk};
    const raft::NodeSet late = those([&](const sim::Server& other) {
        return other.up && !other.paused && !answers_in_time(world, other.node.id, node);
    });
    return {.node = node, .by = late.empty() ? Hindrance::None : Hindrance::TooLate, .others = late.without({node})};
}

} // namespace

int failures_survived(const sim::World& world) {
    return failures_survived_with(world, possible_voters(world));
}

Condition need_to_survive(const sim::World& world) {
    const int survived = failures_survived(world);
    const bool by_logs = failures_survived_with(world, voters_whatever_their_logs(world)) > survived;
    Condition group{.need = survived < 0 ? Need::AnyMajority : Need::MoreThanMajority,
                    .which = by_logs ? Case::ByLogs : Case::Usual,
                    .standing = Standing::Missing};
    const raft::NodeSet members = counted_by_any(world);
    for (const sim::Server& server : world.servers) {
        if (!members.contains(server.node.id)) continue; // whether it fails does not matter
        if (const Without fault = fault_of(world, members, server); fault.by != Hindrance::None) {
            group.without.push_back(fault);
        }
        if (server.up && !server.paused) group.have.insert(server.node.id);
    }
    return group;
}

} // namespace why
