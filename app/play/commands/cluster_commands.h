// Commands that act on the cluster: its links, nodes, messages and clients.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/framework/action.h"
#include "app/play/session/view_state.h"
#include "raft/core/node.h"
#include "raft/sim/world.h"
#include "render/scene/catalog.h"

namespace app {

// --- Links and partitions ---

// Returns whether every link of the node is cut in both directions. Always false in a single-node cluster.
bool is_isolated(const sim::World& world, raft::NodeId node);

// Returns the inputs that restore the node's cut links.
std::vector<sim::Input> rejoin(const sim::World& world, raft::NodeId node);

enum class LinkState { Intact, CutForward, CutBackward, Cut }; // forward: from the first node to the second
LinkState link_state(const sim::World& world, raft::NodeId from, raft::NodeId to);

// For a click on a link: cuts an intact link, and restores any other.
sim::Input toggle_link(const sim::World& world, raft::NodeId from, raft::NodeId to);

// Like toggle_link(), but only for the direction from `from` to `to`.
sim::Input toggle_link_one_way(const sim::World& world, raft::NodeId from, raft::NodeId to);

// A partition that the menu offers: the leader in a minority, the leader alone, followers in a minority, or each node
// alone.
struct PartitionPreset {
    std::string id; // such as "leader_in_minority"; its catalog key is faults.ID
    // nullopt: unavailable without a leader that is a member of a non-joint configuration
    std::optional<sim::Partition> partition;
};
std::vector<PartitionPreset> partition_presets(const sim::World& world);

// --- Nodes ---
// Functions that return inputs return none if nothing would change.

using Inputs = std::vector<sim::Input>;

std::vector<raft::NodeId> nodes_in(raft::NodeSet nodes);

// Returns the same input for each node that it would affect, for example to_each<sim::Kill>.
template <class NodeInput>
Inputs to_each(const sim::World& world, raft::NodeSet nodes) {
    Inputs inputs;
    for (const raft::NodeId node : nodes_in(nodes)) {
        const sim::Input input = NodeInput{node};
        if (sim::valid(world, input) && sim::has_effect(world, input)) inputs.push_back(input);
    }
    return inputs;
}

Inputs rejoin_all(const sim::World& world, raft::NodeSet nodes); // restores all their links

// Cuts all links between these nodes and the others. Links that were already cut stay cut, so the result may have more
// than two groups.
Inputs separate(const sim::World& world, raft::NodeSet nodes);
// Restores all links between these nodes and the others.
Inputs reunite(const sim::World& world, raft::NodeSet nodes);

// These toggle: they kill or pause the nodes, and if that would change nothing, they restart or resume them.
Inputs kill_or_restart(const sim::World& world, raft::NodeSet nodes);
Inputs pause_or_resume(const sim::World& world, raft::NodeSet nodes);
// Returns the catalog key of the reason why no membership change can be requested, or an empty string if one can.
std::string_view membership_obstacle(const sim::World& world);
// Returns the members as they will be once the leader has completed all requested changes.
raft::NodeSet target_members(const sim::World& world);
// True if one of these nodes will be a member once all requested changes are complete.
bool includes_target_member(const sim::World& world, raft::NodeSet nodes);
// Asks the leader to remove these nodes if includes_target_member(), and to add them otherwise.
Inputs join_or_leave(const sim::World& world, raft::NodeSet nodes);
// Makes exactly these nodes the members. If `jointly`, changes them all at once by joint consensus.
Inputs set_members(const sim::World& world, raft::NodeSet nodes, bool jointly);
// Withdraws the part of a requested change that is not in the leader's log yet.
Inputs cancel_membership_change(const sim::World& world);

// Transfers leadership to the node. Empty if `nodes` holds more than one.
Inputs transfer_leadership_to(const sim::World& world, raft::NodeSet nodes);

Inputs isolate_or_rejoin(const sim::World& world, raft::NodeSet nodes);
Inputs separate_or_reunite(const sim::World& world, raft::NodeSet nodes);

// --- Messages in flight ---
// Functions that return inputs return none if nothing would change.

std::vector<sim::MessageId> messages_between(const sim::World& world, raft::NodeId a, raft::NodeId b);
std::vector<sim::MessageId> messages_of(const sim::World& world, raft::NodeId node); // from it and to it

// Returns false if the message is already lost or its receiver is stopped.
bool can_arrive(const sim::World& world, const sim::InFlight& message);

std::vector<sim::Input> deliver_all(const sim::World& world, const std::vector<sim::MessageId>& messages);
std::vector<sim::Input> drop_all(const std::vector<sim::MessageId>& messages);

// --- Clients ---

// A command that both the client's card and its menu offer.
struct ClientCommand {
    std::string label; // includes the ImGui id
    Actions actions;   // empty: not available now
    std::string_view help = {};
};

// Returns the commands to retry the request, repeat it as a new one, send another request, and end the load or hide the
// client.
std::vector<ClientCommand> client_commands(const render::Catalog& catalog, const ViewState& view_state,
                                           const sim::World& world, const sim::Client& client);

} // namespace app
