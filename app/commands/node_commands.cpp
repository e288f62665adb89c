#include "app/commands/node_commands.h"

#include "app/commands/link_commands.h"
#include "raft/sim/cuts.h"

namespace app {
namespace {

// Calls `act(inside, outside)` for every pair of one of these nodes and another one.
template <class Act>
void across(const sim::World& world, raft::NodeSet nodes, Act act) {
    for (raft::NodeId inside = 0; inside < world.node_count(); ++inside) {
        for (raft::NodeId outside = 0; outside < world.node_count(); ++outside) {
            if (nodes.contains(inside) && !nodes.contains(outside)) act(inside, outside);
        }
    }
}

// One Heal or one Partition instead of many inputs, where the effect is the same: it reads better in the event list.
Inputs as_one_input(const sim::World& world, Inputs inputs) {
    if (inputs.empty()) return inputs;
    const int nodes = world.node_count();
    sim::Cuts after = sim::cuts_of(world);
    for (const sim::Input& input : inputs)
        after = sim::cuts_after(after, nodes, input).value_or(after);
    if (after == sim::Cuts{}) return {sim::Heal{}};
    const sim::Groups groups = sim::groups_of(after, nodes);
    sim::Partition partition;
    partition.group = groups.of;
    if (sim::cuts_after(after, nodes, partition) == after) return {partition};
    return inputs;
}

Inputs first_that_changes(const Inputs& one, const Inputs& other) {
    return one.empty() ? other : one;
}

// The members when the leader has made all changes that it was asked for.
raft::NodeSet members_to_be(const sim::World& world) {
    const auto leader = sim::current_leader(world);
    if (!leader) return sim::configuration_of(world).members;
    const raft::Node& node = world.servers[*leader].node;
    return node.wanted.empty() ? node.configuration.members : node.wanted;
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
    Inputs mends;
    for (const raft::NodeId node : nodes_in(nodes)) {
        for (const sim::Input& input : rejoin(world, node)) {
            // A link between two of these nodes is mended once.
            const auto& mend = std::get<sim::Mend>(input);
            if (!nodes.contains(mend.to) || mend.to > node) mends.push_back(input);
        }
    }
    return mends;
}

Inputs separate(const sim::World& world, raft::NodeSet nodes) {
    Inputs cuts;
    across(world, nodes, [&](raft::NodeId inside, raft::NodeId outside) {
        if (link_state(world, inside, outside) != LinkState::Cut) cuts.emplace_back(sim::Cut{inside, outside, true});
    });
    return as_one_input(world, std::move(cuts));
}

Inputs reunite(const sim::World& world, raft::NodeSet nodes) {
    Inputs mends;
    across(world, nodes, [&](raft::NodeId inside, raft::NodeId outside) {
        if (link_state(world, inside, outside) != LinkState::Whole)
            mends.emplace_back(sim::Mend{inside, outside, true});
    });
    return as_one_input(world, std::move(mends));
}

Inputs kill_or_restart(const sim::World& world, raft::NodeSet nodes) {
    return first_that_changes(to_each<sim::Kill>(world, nodes), to_each<sim::Restart>(world, nodes));
}

Inputs pause_or_resume(const sim::World& world, raft::NodeSet nodes) {
    return first_that_changes(to_each<sim::Pause>(world, nodes), to_each<sim::Resume>(world, nodes));
}

bool has_leaving_leader(const sim::World& world) {
    const auto leader = sim::current_leader(world);
    return leader && !world.servers[*leader].node.configuration.members.contains(*leader);
}

bool would_leave(const sim::World& world, raft::NodeSet nodes) {
    return !members_to_be(world).only(nodes).empty();
}

Inputs join_or_leave(const sim::World& world, raft::NodeSet nodes) {
    if (!sim::current_leader(world) || has_leaving_leader(world)) return {};
    const raft::NodeSet members = members_to_be(world);
    return make_only_members(world, would_leave(world, nodes) ? members.without(nodes) : members.and_also(nodes),
                             false);
}

Inputs make_only_members(const sim::World& world, raft::NodeSet nodes, bool jointly) {
    const sim::ChangeMembers change{nodes, !jointly};
    return sim::changes(world, change) ? Inputs{change} : Inputs{};
}

Inputs hand_over_to(const sim::World& world, raft::NodeSet nodes) {
    return nodes.size() == 1 ? to_each<sim::HandOver>(world, nodes) : Inputs{};
}

Inputs isolate_or_rejoin(const sim::World& world, raft::NodeSet nodes) {
    return first_that_changes(to_each<sim::Isolate>(world, nodes), rejoin_all(world, nodes));
}

Inputs separate_or_reunite(const sim::World& world, raft::NodeSet nodes) {
    return first_that_changes(separate(world, nodes), reunite(world, nodes));
}

} // namespace app
