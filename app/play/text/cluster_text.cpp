#include "app/play/text/cluster_text.h"

#include "app/framework/text/short_text.h"

namespace app {

std::string cluster_outcome_text(const sim::World& world, const render::Catalog& catalog) {
    std::string leader_text(catalog.get("futures.nobody_leads"));
    if (const auto leader = sim::leader_even_if_paused(world)) {
        leader_text = catalog.fill(world.servers[*leader].paused ? "futures.leads_paused" : "futures.leads",
                                   {{"node", node_name(*leader, catalog)}});
    }
    return catalog.fill(
        "futures.outcome",
        {{"leads", leader_text}, {"count", std::to_string(world.committed.index)}, {"time", seconds_text(world.now)}});
}

std::string_view no_leader_partition_key(const sim::World& world) {
    const auto leader = sim::leader_even_if_paused(world);
    if (!leader) return "faults.no_leader";
    return world.servers[*leader].node.configuration.is_joint() ? "faults.members_change" : "faults.leader_outside";
}

std::string undeliverable_text(const sim::InFlight& message, const render::Catalog& catalog) {
    if (message.lost) return std::string(catalog.get("menu.deliver_lost"));
    return catalog.fill("menu.deliver_stopped", {{"node", node_name(message.message.to, catalog)}});
}

} // namespace app
