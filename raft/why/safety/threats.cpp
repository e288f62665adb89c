#include "raft/why/safety/threats.h"

#include "raft/check/durability.h"
#include "raft/sim/logs.h"
#include "raft/why/safety/voters.h"

namespace why::inline abi {

std::vector<Threat> threats_to(const sim::World& world, const sim::EntryId& entry) {
    using enum check::Threat::Prerequisite;
    std::vector<Threat> threats;
    for (const auto& [id, voters, needs, configuration_index] : check::threats_to(world, entry)) {
        const raft::Node& node = world.servers[id].node;
        const bool has_entry = sim::contains_entry(node.log, entry);
        const bool changes_members = configuration_index > node.configuration_index;
        threats.push_back({.node = id,
                           .voters = voters,
                           .after_crash = needs == Crash && has_entry,
                           .voters_crash = needs == Crash && !has_entry,
                           .after_delivery = needs >= Delivery && !has_entry && !changes_members,
                           .overwritten = needs >= Delivery && has_entry,
                           .configuration_index = changes_members ? configuration_index : 0});
    }
    return threats;
}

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
