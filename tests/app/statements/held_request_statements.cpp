// What the stage says about a value that waits at a node until that node's side of a partition has a leader.
#include <algorithm>

#include "app/play/ui/stage/request_box.h"
#include "tests/app/statements/statement.h"

namespace app_tests::statements {
namespace {

void check_held_requests(Moment& moment) {
    for (raft::NodeId node = 0; node < moment.world().node_count(); ++node) {
        moment.check(Moment::catalog().fill(app::held_request_key(moment.world(), node), {{"op", "SET 1"}}),
                     {.node = node});
    }
}

// Returns the nodes to which a chain of links leads, each of which works in at least one direction.
raft::NodeSet side_of(raft::NodeId node, const sim::World& world) {
    raft::NodeSet side{node};
    for (int round = 0; round < world.node_count(); ++round) {
        for (raft::NodeId a = 0; a < world.node_count(); ++a) {
            for (raft::NodeId b = 0; b < world.node_count(); ++b) {
                if (side.contains(a) && !(world.network.link(a, b).cut && world.network.link(b, a).cut)) side.insert(b);
            }
        }
    }
    return side;
}

const Registration kHeldRequests([](Registry& registry) {
    // Each candidate counts the members of its own configuration.
    registry.statement("gesture.held_in_minority", [](const Phrase&, const Context& context) {
        const raft::NodeSet side = side_of(context.subject.node, context.world);
        return std::ranges::none_of(context.world.servers, [&](const sim::Server& server) {
            return side.contains(server.node.id) && server.node.configuration.quorum(side).is_reached();
        });
    });
    registry.source("held requests", check_held_requests);
});

} // namespace
} // namespace app_tests::statements
