#include "app/play/commands/cluster_commands.h"

#include <algorithm>

#include "app/framework/text/short_text.h"
#include "raft/sim/cuts.h"
#include "raft/sim/network.h"

namespace app {
namespace {

raft::NodeId as_node(int number) {
    return static_cast<raft::NodeId>(number);
}

template <class Predicate>
std::vector<sim::MessageId> messages_if(const sim::World& world, Predicate matches) {
    std::vector<sim::MessageId> ids;
    for (const sim::InFlight* in_flight : world.network.in_flight()) {
        if (matches(in_flight->message)) ids.push_back(in_flight->id);
    }
    return ids;
}

} // namespace

bool is_isolated(const sim::World& world, raft::NodeId node) {
    if (world.node_count() < 2) return false;
    for (int peer = 0; peer < world.node_count(); ++peer) {
        if (peer != node && link_state(world, node, as_node(peer)) != LinkState::Cut) return false;
    }
    return true;
}

std::vector<sim::Input> rejoin(const sim::World& world, raft::NodeId node) {
    std::vector<sim::Input> restores;
    for (int peer = 0; peer < world.node_count(); ++peer) {
        if (peer == node || link_state(world, node, as_node(peer)) == LinkState::Intact) continue;
        restores.emplace_back(sim::RestoreLink{node, as_node(peer), /*both=*/true});
    }
    return restores;
}

LinkState link_state(const sim::World& world, raft::NodeId from, raft::NodeId to) {
    const bool forward = world.network.link(from, to).cut;
    const bool backward = world.network.link(to, from).cut;
    if (forward && backward) return LinkState::Cut;
    if (forward) return LinkState::CutForward;
    return backward ? LinkState::CutBackward : LinkState::Intact;
}

sim::Input toggle_link(const sim::World& world, raft::NodeId from, raft::NodeId to) {
    if (link_state(world, from, to) == LinkState::Intact) return sim::Cut{from, to, /*both=*/true};
    return sim::RestoreLink{from, to, /*both=*/true};
}

sim::Input toggle_link_one_way(const sim::World& world, raft::NodeId from, raft::NodeId to) {
    if (world.network.link(from, to).cut) return sim::RestoreLink{from, to, /*both=*/false};
    return sim::Cut{from, to, /*both=*/false};
}

std::vector<PartitionPreset> partition_presets(const sim::World& world) {
    const int nodes = world.node_count();
    if (nodes < 2) return {};
    const std::optional<raft::NodeId> leader = sim::leader_even_if_paused(world);
    const raft::Configuration configuration =
        leader ? world.servers[*leader].node.configuration : sim::configuration_of(world);
    const raft::NodeSet members = configuration.members;
    const int minority = members.size() - raft::majority_of(members.size());
    // Isolates a group of `size` members that starts `offset` nodes after the leader.
    const auto group = [&](int offset, int size) -> std::optional<sim::Partition> {
        if (!leader || configuration.is_joint() || !members.contains(*leader)) return std::nullopt;
        return sim::partition_members(members, as_node((*leader + offset) % nodes), size, nodes);
    };

    std::vector<PartitionPreset> presets;
    if (minority >= 1) presets.push_back({"leader_in_minority", group(0, minority)});
    if (minority >= 2) presets.push_back({"leader_alone", group(0, 1)});
    if (minority >= 1) presets.push_back({"followers_in_minority", group(1, minority)});
    if (nodes >= 3) {
        sim::Partition alone;
        for (int node = 0; node < nodes; ++node) {
            alone.group[static_cast<std::size_t>(node)] = static_cast<std::uint8_t>(node);
        }
        presets.push_back({"everybody_alone", alone});
    }
    return presets;
}

namespace {

// Calls `visit(inside, outside)` for every pair of a node in the set and a node outside it.
template <class Visitor>
void for_each_crossing_link(const sim::World& world, raft::NodeSet nodes, Visitor visit) {
    for (raft::NodeId inside = 0; inside < world.node_count(); ++inside) {
        for (raft::NodeId outside = 0; outside < world.node_count(); ++outside) {
            if (nodes.contains(inside) && !nodes.contains(outside)) visit(inside, outside);
        }
    }
}

// Replaces the inputs with a single Heal or Partition if that has the same effect, which reads better in the event
// list.
Inputs as_one_input(const sim::World& world, Inputs inputs) {
    if (inputs.empty()) return inputs;
    const int nodes = world.node_count();
    sim::Cuts after = sim::cuts_of(world);
    for (const sim::Input& input : inputs)
        after = sim::cuts_after(after, nodes, input).value_or(after);
    if (after == sim::Cuts{}) return {sim::Heal{}};
    const sim::Groups groups = sim::groups_of(after, nodes);
    sim::Partition partition;
    partition.group = groups.by_node;
    if (sim::cuts_after(after, nodes, partition) == after) return {partition};
    return inputs;
}

Inputs first_nonempty(const Inputs& first, const Inputs& second) {
    return first.empty() ? second : first;
}

} // namespace

std::vector<raft::NodeId> nodes_in(raft::NodeSet nodes) {
    std::vector<raft::NodeId> ids;
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (nodes.contains(node)) ids.push_back(node);
    }
    return ids;
}

Inputs rejoin_all(const sim::World& world, raft::NodeSet nodes) {
    Inputs restores;
    for (const raft::NodeId node : nodes_in(nodes)) {
        for (const sim::Input& input : rejoin(world, node)) {
            // A link between two of these nodes is restored only once.
            const auto& restore = std::get<sim::RestoreLink>(input);
            if (!nodes.contains(restore.to) || restore.to > node) restores.push_back(input);
        }
    }
    return restores;
}

Inputs separate(const sim::World& world, raft::NodeSet nodes) {
    Inputs cuts;
    for_each_crossing_link(world, nodes, [&](raft::NodeId inside, raft::NodeId outside) {
        if (link_state(world, inside, outside) != LinkState::Cut)
            cuts.emplace_back(sim::Cut{inside, outside, /*both=*/true});
    });
    return as_one_input(world, std::move(cuts));
}

Inputs reunite(const sim::World& world, raft::NodeSet nodes) {
    Inputs restores;
    for_each_crossing_link(world, nodes, [&](raft::NodeId inside, raft::NodeId outside) {
        if (link_state(world, inside, outside) != LinkState::Intact)
            restores.emplace_back(sim::RestoreLink{inside, outside, /*both=*/true});
    });
    return as_one_input(world, std::move(restores));
}

Inputs kill_or_restart(const sim::World& world, raft::NodeSet nodes) {
    return first_nonempty(to_each<sim::Kill>(world, nodes), to_each<sim::Restart>(world, nodes));
}

Inputs pause_or_resume(const sim::World& world, raft::NodeSet nodes) {
    return first_nonempty(to_each<sim::Pause>(world, nodes), to_each<sim::Resume>(world, nodes));
}

std::string_view membership_obstacle(const sim::World& world) {
    const auto leader = sim::current_leader(world);
    if (!leader) return "keys.why_no_leader";
    // A leader that is being removed steps down before it could begin another change.
    return world.servers[*leader].node.configuration.members.contains(*leader) ? "" : "keys.why_leader_leaves";
}

raft::NodeSet target_members(const sim::World& world) {
    const auto leader = sim::current_leader(world);
    if (!leader) return sim::configuration_of(world).members;
    const raft::Node& node = world.servers[*leader].node;
    return node.target_members.empty() ? node.configuration.members : node.target_members;
}

bool includes_target_member(const sim::World& world, raft::NodeSet nodes) {
    return !target_members(world).intersection_with(nodes).empty();
}

Inputs join_or_leave(const sim::World& world, raft::NodeSet nodes) {
    if (!membership_obstacle(world).empty()) return {};
    const raft::NodeSet members = target_members(world);
    const bool leave = includes_target_member(world, nodes);
    return set_members(world, leave ? members.without(nodes) : members.union_with(nodes), /*jointly=*/false);
}

Inputs set_members(const sim::World& world, raft::NodeSet nodes, bool jointly) {
    const sim::ChangeMembers change{.members = nodes, .one_at_a_time = !jointly};
    return sim::has_effect(world, change) ? Inputs{change} : Inputs{};
}

Inputs cancel_membership_change(const sim::World& world) {
    const auto leader = sim::current_leader(world);
    if (!leader) return {};
    const raft::Node& node = world.servers[*leader].node;
    return node.target_members.empty() ? Inputs{} : set_members(world, node.configuration.members, /*jointly=*/false);
}

Inputs transfer_leadership_to(const sim::World& world, raft::NodeSet nodes) {
    return nodes.size() == 1 ? to_each<sim::TransferLeadership>(world, nodes) : Inputs{};
}

Inputs isolate_or_rejoin(const sim::World& world, raft::NodeSet nodes) {
    return first_nonempty(to_each<sim::Isolate>(world, nodes), rejoin_all(world, nodes));
}

Inputs separate_or_reunite(const sim::World& world, raft::NodeSet nodes) {
    return first_nonempty(separate(world, nodes), reunite(world, nodes));
}

std::vector<sim::MessageId> messages_between(const sim::World& world, raft::NodeId a, raft::NodeId b) {
    return messages_if(world, [&](const raft::Message& message) {
        return (message.from == a && message.to == b) || (message.from == b && message.to == a);
    });
}

std::vector<sim::MessageId> messages_of(const sim::World& world, raft::NodeId node) {
    return messages_if(world, [&](const raft::Message& message) { return message.from == node || message.to == node; });
}

bool can_arrive(const sim::World& world, const sim::InFlight& message) {
    const raft::NodeId to = message.message.to;
    return !message.lost && (to == raft::kClientSide || world.servers[to].up);
}

std::vector<sim::Input> deliver_all(const sim::World& world, const std::vector<sim::MessageId>& messages) {
    std::vector<sim::Input> inputs;
    for (const sim::MessageId id : messages) {
        const sim::InFlight* message = world.network.find(id);
        if (message != nullptr && can_arrive(world, *message)) inputs.emplace_back(sim::Deliver{id});
    }
    return inputs;
}

std::vector<sim::Input> drop_all(const std::vector<sim::MessageId>& messages) {
    std::vector<sim::Input> inputs;
    inputs.reserve(messages.size());
    for (const sim::MessageId id : messages)
        inputs.emplace_back(sim::Drop{id});
    return inputs;
}

std::vector<ClientCommand> client_commands(const render::Catalog& catalog, const ViewState& view_state,
                                           const sim::World& world, const sim::Client& client) {
    const bool can_retry = sim::has_effect(world, sim::Retry{client.id});
    std::vector<ClientCommand> commands;
    // If a client with a steady load is not waiting for a reply, Retry sends its next request.
    const bool is_next_of_load = can_retry && client.state != sim::Client::State::Waiting;
    std::string_view help = can_retry ? "help.retry" : "help.retry_idle";
    if (is_next_of_load) help = "help.next_of_load";
    commands.push_back(
        {imgui_label(catalog, is_next_of_load ? "menu.next_of_load" : "menu.retry", "retry"), {}, catalog.get(help)});
    if (can_retry) commands.back().actions = {ApplyInputs{sim::Retry{client.id}}};
    if (client.request > 0) {
        const std::string command = command_text(client.command);
        commands.push_back(
            {catalog.fill("client.repeat", {{"op", command}}) + "###repeat",
             {ApplyInputs{sim::Request{client.id, client.pinned_node, client.command, client.retries}}}});
    }
    RequestForm form = view_state.request_form;
    form.client = client.id;
    form.per_second = 0;
    commands.push_back({imgui_label(catalog, "client.another", "another"), {form, FocusRequestBox{}}});
    if (client.load.is_active()) {
        commands.push_back(
            {imgui_label(catalog, "client.end_load", "end_load"), {ApplyInputs{sim::Load{client.id, 0}}}});
    } else {
        commands.push_back({imgui_label(catalog, "client.put_away", "put_away"), {}});
        if (render::can_be_hidden(client)) {
            commands.back().actions = {HideClients{{{client.id, client.request}}}, Select{}};
        }
    }
    return commands;
}

} // namespace app
