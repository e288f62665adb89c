#include "raft/why/safety/present_leader.h"

#include <algorithm>

namespace why::inline abi {

raft::Term later_term(const sim::World& world, raft::NodeId node) {
    using enum raft::Rule;
    if (world.config.options.broken_rules().has_any(
            {StepDownOnHigherTerm, AppendOnlyFromCurrentTerm, CountOnlyCurrentReplies, CommitOnlyOnMajority}))
        return 0;
    const raft::Term term = world.servers[node].node.current_term;
    const raft::Configuration& configuration = world.servers[node].node.configuration;
    raft::Term highest = 0;
    raft::NodeSet not_later;
    for (const sim::Server& server : world.servers) {
        if (configuration.contains(server.node.id)) highest = std::max(highest, server.node.current_term);
        if (server.node.current_term <= term) not_later.insert(server.node.id);
    }
    return configuration.quorum(not_later).is_reached() ? 0 : highest;
}

std::optional<raft::NodeId> newest_leader(const sim::World& world) {
    const auto newest = sim::leader_even_if_paused(world);
    const auto running = sim::current_leader(world);
    const auto term_of = [&](raft::NodeId node) { return world.servers[node].node.current_term; };
    return running && term_of(*running) == term_of(*newest) ? running : newest;
}

std::optional<raft::NodeId> present_leader(const sim::World& world) {
    const auto newest = newest_leader(world);
    const bool leads = newest && later_term(world, *newest) == 0;
    return leads ? newest : std::nullopt;
}

} // namespace why::inline abi
