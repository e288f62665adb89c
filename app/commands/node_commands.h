// Inputs for one or several nodes, which are one act of the user. Empty where nothing would change.
#pragma once

#include <vector>

#include "raft/core/node.h"
#include "raft/sim/world.h"

namespace app {

using Inputs = std::vector<sim::Input>;

std::vector<raft::NodeId> nodes_in(raft::NodeSet nodes);

// The same input for each of them: to_each<sim::Kill>.
template <class OfNode>
Inputs to_each(const sim::World& world, raft::NodeSet nodes) {
    Inputs inputs;
    for (const raft::NodeId node : nodes_in(nodes)) {
        const sim::Input input = OfNode{node};
        if (sim::valid(world, input) && sim::changes(world, input)) inputs.push_back(input);
    }
    return inputs;
}

Inputs rejoin_all(const sim::World& world, raft::NodeSet nodes); // mends all their links

// Cuts all links between these nodes and the others. Links that were cut before stay cut, so there may be more than two
// groups then.
Inputs separate(const sim::World& world, raft::NodeSet nodes);
// Mends all links between these nodes and the others.
Inputs reunite(const sim::World& world, raft::NodeSet nodes);

// The first of the two that changes something.
Inputs kill_or_restart(const sim::World& world, raft::NodeSet nodes);
Inputs pause_or_resume(const sim::World& world, raft::NodeSet nodes);
// True if the leader is being removed: it steps down before it could begin another change.
bool has_leaving_leader(const sim::World& world);
// True if one of these nodes is a member that is to stay, or is about to join.
bool would_leave(const sim::World& world, raft::NodeSet nodes);
// The leader is asked for other members: without these nodes if they would_leave(), else with them too.
Inputs join_or_leave(const sim::World& world, raft::NodeSet nodes);
// Only these nodes are to be members; jointly: all at once, by joint consensus.
Inputs make_only_members(const sim::World& world, raft::NodeSet nodes, bool jointly);

// The leader hands over to the node; empty also where there are several.
Inputs hand_over_to(const sim::World& world, raft::NodeSet nodes);

Inputs isolate_or_rejoin(const sim::World& world, raft::NodeSet nodes);
Inputs separate_or_reunite(const sim::World& world, raft::NodeSet nodes);

} // namespace app
