#include "app/play/text/membership_text.h"

#include <algorithm>

#include "app/framework/text/short_text.h"
#include "raft/core/node.h"

namespace app {
namespace {

// Says which new servers the leader is waiting for. Returns "" if there are none.
std::string catch_up_text(const raft::Node& leader, const render::Catalog& catalog) {
    raft::NodeSet behind;
    for (const raft::CatchUp& catch_up : leader.catching_up) {
        // A server stays in this list even if the change that added it was cancelled.
        const raft::NodeId server = catch_up.server;
        if (!leader.target_members.contains(server) || leader.configuration.contains(server)) continue;
        if (leader.silence.silent.contains(server))
            return catalog.fill("members.waits_for_reply", {{"node", node_name(server, catalog)}});
        behind.insert(server);
    }
    return behind.empty() ? ""
                          : catalog.fill("members.waits_for_catch_up", {{"nodes", catalog.names().spaced(behind)}});
}

} // namespace

std::string members_text(const sim::World& world, const render::Catalog& catalog) {
    const raft::Configuration configuration = sim::configuration_of(world);
    return catalog.fill(configuration.is_joint() ? "members.joint" : "members.current",
                        {{"old", catalog.names().spaced(configuration.old_members)},
                         {"nodes", catalog.names().spaced(configuration.members)}});
}

std::string pending_change_text(const sim::World& world, const render::Catalog& catalog) {
    const auto leader = sim::current_leader(world);
    if (!leader)
        return sim::configuration_of(world).is_joint() ? std::string(catalog.get("members.waits_for_leader")) : "";
    const raft::Node& node = world.servers[*leader].node;
    const raft::Configuration& configuration = node.configuration;
    // A new leader may not know yet that the last change was committed long ago.
    const bool is_change_uncommitted = node.configuration_index > std::max(node.commit_index, world.committed.index);
    if (is_change_uncommitted) {
        return catalog.fill(configuration.is_joint() ? "members.waits_for_majorities" : "members.waits_for_majority",
                            {{"old", catalog.names().spaced(configuration.old_members)},
                             {"nodes", catalog.names().spaced(configuration.members)}});
    }
    if (node.target_members.empty() && !configuration.is_joint()) return {};
    if (raft::is_transferring(node)) return std::string(catalog.get("members.waits_for_transfer"));
    if (raft::committed_term(node) != node.current_term)
        return catalog.fill("members.waits_for_commit", {{"term", std::to_string(node.current_term)}});
    return catch_up_text(node, catalog);
}

} // namespace app
