#include "raft/why/answers/failures.h"

#include <algorithm>
#include <array>

#include "raft/why/answers/deciding_members.h"
#include "raft/why/answers/needs_of_members.h"

namespace why {
namespace {

// `voters` holds, for each node, the nodes that would vote for it.
int failures_survived_with(const sim::World& world, const std::array<raft::NodeSet, raft::kMaxNodes>& voters) {
    const int nodes = world.node_count();
    int tolerated = nodes; // one less than the fewest failures after which no node can be elected
    for (unsigned bits = 0; bits < 1U << nodes; ++bits) {
        const raft::NodeSet failed(static_cast<std::uint16_t>(bits));
        bool can_elect = false;
        for (NodeId node = 0; node < nodes && !can_elect; ++node) {
            can_elect = !failed.contains(node) && !never_stands(world, node) &&
                        world.servers[node].node.configuration.quorum(voters[node].without(failed)).is_reached();
        }
        if (!can_elect) tolerated = std::min(tolerated, failed.size() - 1);
    }
    return tolerated;
}

// A node whose configuration is not the effective one is supposed to be refused, so its voters are left unchanged.
std::array<raft::NodeSet, raft::kMaxNodes> voters_ignoring_logs(const sim::World& world) {
    auto voters = possible_voters(world);
    const auto reached = reached_voters(world);
    const raft::Configuration deciding = deciding_members(world);
    for (const sim::Server& server : world.servers) {
        if (server.node.configuration == deciding) voters[server.node.id] = reached[server.node.id];
    }
    return voters;
}

// Returns the nodes that are members in any node's configuration.
raft::NodeSet all_known_members(const sim::World& world) {
    const raft::Configuration deciding = deciding_members(world);
    raft::NodeSet all = deciding.members.union_with(deciding.old_members);
    for (const MembersInLogs& view : members_in_logs(world))
        all = all.union_with(view.configuration.members).union_with(view.configuration.old_members);
    return all;
}

// Returns the fault of this member, or of its links to other running members.
Without fault_of(const sim::World& world, raft::NodeSet members, const sim::Server& server) {
    const NodeId node = server.node.id;
    const auto members_where = [&](auto predicate) {
        raft::NodeSet found;
        for (const sim::Server& other : world.servers) {
            if (members.contains(other.node.id) && predicate(other)) found.insert(other.node.id);
        }
        return found;
    };
    if (!server.up || server.paused) {
        const raft::NodeSet cut = members_where(
            [&](const sim::Server& other) { return fault_between(world, node, other.node.id) == Hindrance::Cut; });
        return {node, server.up ? Hindrance::Paused : Hindrance::Stopped,
                cut.empty() ? Hindrance::None : Hindrance::Cut};
    }
    for (const Hindrance hindrance : {Hindrance::Cut, Hindrance::Lossy}) {
        const raft::NodeSet others = members_where([&](const sim::Server& other) {
            return other.up && !other.paused && fault_between(world, node, other.node.id) == hindrance;
        });
        if (!others.empty()) return {.node = node, .by = hindrance, .others = others};
    }
    if (!answers_in_time(world, node, node)) return {node, Hindrance::SlowDisk};
    const raft::NodeSet late = members_where([&](const sim::Server& other) {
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
    const bool by_logs = failures_survived_with(world, voters_ignoring_logs(world)) > survived;
    Condition condition{.need = survived < 0 ? Need::AnyMajority : Need::MoreThanMajority,
                        .which = by_logs ? Case::ByLogs : Case::Usual,
                        .status = Status::Missing};
    const raft::NodeSet members = all_known_members(world);
    for (const sim::Server& server : world.servers) {
        if (!members.contains(server.node.id)) continue; // A failure of this node does not matter.
        if (const Without fault = fault_of(world, members, server); fault.by != Hindrance::None) {
            condition.without.push_back(fault);
        }
        if (server.up && !server.paused) condition.have.insert(server.node.id);
    }
    return condition;
}

} // namespace why
