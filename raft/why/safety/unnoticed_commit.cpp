#include "raft/why/safety/unnoticed_commit.h"

#include "raft/check/durability.h"
#include "raft/sim/logs.h"
#include "raft/why/safety/voters.h"

namespace why::inline abi {

bool is_committed_unnoticed(const sim::World& world, const sim::EntryId& entry) {
    raft::NodeSet copies;
    // A node that commits the entry has it, and uses the configuration in its own log.
    const sim::Server* newest = nullptr;
    for (const sim::Server& server : world.servers) {
        if (!sim::contains_entry(server.disk.log, entry)) continue;
        copies.insert(server.node.id);
        if (server.up && (newest == nullptr || server.node.log.last_position() > newest->node.log.last_position()))
            newest = &server;
    }
    const raft::Configuration members = newest != nullptr ? newest->node.configuration : deciding_members(world);
    return members.quorum(copies).is_reached() && check::threats_to(world, entry).empty();
}

} // namespace why::inline abi
