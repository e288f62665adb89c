#include "raft/why/safety/failures.h"

#include <algorithm>
#include <cstdint>

#include "raft/why/safety/voters.h"

namespace why::inline abi {
namespace {

int failures_survived_with(const sim::World& world, const Voters& voters) {
    const int nodes = world.node_count();
    int tolerated = nodes; // one less than the fewest failures after which no node can be elected
    for (unsigned bits = 0; bits < 1U << nodes; ++bits) {
        const raft::NodeSet failed(static_cast<std::uint16_t>(bits));
        bool can_elect = failed.size() > tolerated; // such a set cannot lower the result
        for (raft::NodeId node = 0; node < nodes && !can_elect; ++node) {
            can_elect = !failed.contains(node) && can_start_election(world, node) &&
                        world.servers[node].node.configuration.quorum(voters[node].without(failed)).is_reached();
        }
        if (!can_elect) tolerated = std::min(tolerated, failed.size() - 1);
    }
    return tolerated;
}

} // namespace

int failures_survived(const sim::World& world) {
    return failures_survived_with(world, possible_voters(world));
}

// A node whose configuration is not the deciding one is supposed to be refused, so its voters stay as they are.
bool logs_limit_failures(const sim::World& world) {
    Voters voters = possible_voters(world);
    const Voters reachable = reachable_voters(world);
    const raft::Configuration deciding = deciding_members(world);
    for (const sim::Server& server : world.servers) {
        if (server.node.configuration == deciding) voters[server.node.id] = reachable[server.node.id];
    }
    return failures_survived_with(world, voters) > failures_survived(world);
}

} // namespace why::inline abi
