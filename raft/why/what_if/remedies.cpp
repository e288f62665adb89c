#include "raft/why/what_if/remedies.h"

#include <algorithm>
#include <optional>

namespace why::inline abi {
namespace {

using Kind = Statement::Kind;
using Remedy = std::vector<sim::Input>;

void add_to_remedy(Remedy& remedy, const sim::Input& input, const sim::World& world) {
    if (sim::has_effect(world, input) && std::ranges::find(remedy, input) == remedy.end()) remedy.push_back(input);
}

// Returns the repairs of the nodes and links that the reasons name.
Remedy named_repairs(std::span<const Statement> reasons, const sim::World& world) {
    Remedy repairs;
    for (const Statement& reason : reasons) {
        const bool is_cut =
            reason.kind == Kind::RequestCut || reason.kind == Kind::ReplyCut || reason.kind == Kind::Disconnected;
        const bool is_lost =
            reason.kind == Kind::RequestLost || reason.kind == Kind::ReplyLost || reason.kind == Kind::Disconnected;
        for (raft::NodeId node = 0; node < world.node_count(); ++node) {
            if (!reason.nodes.contains(node)) continue;
            if (reason.kind == Kind::Stopped) add_to_remedy(repairs, sim::Restart{node}, world);
            if (reason.kind == Kind::Paused) add_to_remedy(repairs, sim::Resume{node}, world);
            const sim::RestoreLink restore{std::min(reason.node, node), std::max(reason.node, node)};
            if (is_cut) add_to_remedy(repairs, restore, world);
        }
        if (is_lost) add_to_remedy(repairs, sim::Loss{0, {}, {}}, world);
    }
    const auto restores_link = [](const sim::Input& input) { return std::holds_alternative<sim::RestoreLink>(input); };
    if (std::ranges::count_if(repairs, restores_link) > 1) {
        std::erase_if(repairs, restores_link);
        repairs.emplace_back(sim::Heal{});
    }
    return repairs;
}

// A reason shows only the first obstacle, so others may hide behind it.
Remedy all_repairs(const sim::World& world) {
    Remedy repairs;
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        add_to_remedy(repairs, sim::Restart{node}, world);
        add_to_remedy(repairs, sim::Resume{node}, world);
    }
    add_to_remedy(repairs, sim::Loss{0, {}, {}}, world);
    add_to_remedy(repairs, sim::Heal{}, world);
    return repairs;
}

// Returns the input that supplies what is missing although nothing is broken.
std::optional<sim::Input> action_for(const Statement& reason, const sim::World& world) {
    switch (reason.kind) {
        case Kind::Votes:
        case Kind::PreVotes: return reason.is_final ? std::optional(sim::FireTimer{reason.node}) : std::nullopt;
        case Kind::NotCandidate:
        case Kind::ElectionStarts:
        case Kind::PreVoteStarts:
        case Kind::TimerReset: return sim::FireTimer{reason.node};
        case Kind::NoCandidate: {
            const auto next = std::ranges::min_element(world.servers, {}, &sim::Server::timer_due);
            return sim::FireTimer{next->node.id};
        }
        case Kind::OldTermAlone:
        case Kind::ExtraEntries: return sim::Request{sim::free_client(world), std::nullopt, {raft::Op::Get, 0}};
        case Kind::NotMember:
        case Kind::NoTimer: {
            const auto leader = sim::current_leader(world);
            if (!leader) return std::nullopt;
            const raft::Node& node = world.servers[*leader].node;
            const raft::NodeSet members =
                node.target_members.empty() ? node.configuration.members : node.target_members;
            return sim::ChangeMembers{members.union_with(reason.nodes)};
        }
        default: return std::nullopt;
    }
}

} // namespace

std::vector<Remedy> remedies_for(std::span<const Statement> reasons, const sim::World& world) {
    Remedy actions;
    for (const Statement& reason : reasons) {
        if (const auto action = action_for(reason, world)) add_to_remedy(actions, *action, world);
    }
    Remedy everything = all_repairs(world);
    everything.insert(everything.end(), actions.begin(), actions.end());

    std::vector<Remedy> remedies;
    for (const Remedy& remedy : {named_repairs(reasons, world), actions, everything}) {
        if (!remedy.empty() && std::ranges::find(remedies, remedy) == remedies.end()) remedies.push_back(remedy);
    }
    return remedies;
}

} // namespace why::inline abi
