// What the request box says about the leader and the clients is true.
#include <algorithm>

#include "tests/app/statements/statement.h"

namespace app_tests::statements {
namespace {

bool is_leader_with(bool paused, const sim::Server& server) {
    return server.up && server.paused == paused && server.node.role == raft::Role::Leader;
}

bool has_leader_with(bool paused, const sim::World& world) {
    return std::ranges::any_of(world.servers,
                               [&](const sim::Server& server) { return is_leader_with(paused, server); });
}

const Registration kRequestBox([](Registry& registry) {
    registry.statement("request.leader", [](const Phrase& said, const Context& context) {
        return is_leader_with(false, context.world.servers.at(said.node("node")));
    });
    registry.statements(
        {"request.paused_leader", "request.paused_leader_and"}, [](const Phrase& said, const Context& context) {
            return is_leader_with(true, context.world.servers.at(said.node(said.has("leader") ? "leader" : "node")));
        });
    registry.statement("request.no_leader", [](const Phrase&, const Context& context) {
        return !has_leader_with(false, context.world) && !has_leader_with(true, context.world);
    });
    registry.statement("request.leads", [](const Phrase& said, const Context& context) {
        return std::ranges::any_of(context.world.servers, [&](const sim::Server& server) {
            return is_leader_with(server.paused, server) && server.node.current_term == said.number("term");
        });
    });
    registry.statement("request.no_client", [](const Phrase&, const Context& context) {
        return sim::free_clients(context.world, sim::kMaxClientId).size() < sim::kMaxClientId;
    });
    registry.labels({"request.at_once", "request.clients", "request.label_*", "request.automatic",
                     "request.not_a_number", "request.number_missing", "request.once", "request.rate",
                     "request.retries", "request.send", "request.start", "request.too_large"});
    // The window shows these without a function that returns them.
    registry.rare({"request.*"});
});

} // namespace
} // namespace app_tests::statements
