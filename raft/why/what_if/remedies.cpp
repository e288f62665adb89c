#include "raft/why/what_if/remedies.h"

#include <algorithm>
#include <optional>

#include "raft/sim/world.h"
#include "raft/why/causes/causing_inputs.h"

namespace why {
namespace {

using Remedy = std::vector<sim::Input>;

bool is_cut(const Without& missing) {
    return missing.by == Hindrance::Cut || missing.by == Hindrance::CutLater;
}

// Returns the same input regardless of the order of the two nodes.
sim::RestoreLink restore_link(NodeId a, NodeId b) {
    return {std::min(a, b), std::max(a, b), true};
}

// Returns the input that lets this node communicate with `other` again.
std::optional<sim::Input> repair_of(const Without& missing, NodeId other) {
    if (missing.stopped) return sim::Restart{missing.node};
    switch (missing.by) {
        case Hindrance::Stopped: return sim::Restart{missing.node};
        case Hindrance::Paused: return sim::Resume{missing.node};
        case Hindrance::Cut:
        case Hindrance::CutLater: return restore_link(other, missing.node);
        default:
            return missing.link == Hindrance::Cut ? std::optional(restore_link(other, missing.node)) : std::nullopt;
    }
}

// Used for a remedy that heals all links anyway.
void remove_link_restores(Remedy& remedy) {
    std::erase_if(remedy, [](const sim::Input& input) { return std::holds_alternative<sim::RestoreLink>(input); });
}

// Repairs only as many nodes as are needed. Several cut links are repaired by one Heal.
Remedy remedy_for_quorum(const Condition& condition) {
    Remedy remedy;
    int repaired_nodes = 0;
    int cut_links = 0;
    bool isolated = false;                                  // A node is cut off from all nodes that could help.
    std::vector<Without> missing_nodes = condition.without; // A paused node has lost nothing, so it helps soonest.
    std::stable_partition(missing_nodes.begin(), missing_nodes.end(),
                          [](const Without& missing) { return missing.by == Hindrance::Paused; });
    for (const Without& missing : missing_nodes) {
        if (condition.have.size() + repaired_nodes >= condition.needed) break;
        if (condition.node == raft::kNobody && is_cut(missing)) {
            ++repaired_nodes;
            isolated = true;
            continue;
        }
        const auto input = repair_of(missing, condition.node);
        if (!input) continue;
        ++repaired_nodes;
        remedy.push_back(*input);
        if (is_cut(missing)) ++cut_links;
        if (missing.link != Hindrance::Cut) continue;
        ++cut_links;
        isolated = isolated || condition.node == raft::kNobody;
        if (!isolated) remedy.emplace_back(restore_link(condition.node, missing.node));
    }
    if (cut_links < 2 && !isolated) return remedy;
    remove_link_restores(remedy);
    remedy.emplace_back(sim::Heal{});
    return remedy;
}

Remedy remedy_for(const Condition& condition, const sim::World& world) {
    if (condition.status == Status::Met) return {};
    if (condition.needed > 0) {
        Remedy remedy = remedy_for_quorum(condition);
        const bool is_split_vote =
            std::ranges::find(condition.without, Hindrance::OtherVote, &Without::by) != condition.without.end();
        if (remedy.empty() && condition.need == Need::HasVotes && is_split_vote)
            remedy = {sim::FireTimer{condition.node}};
        return remedy;
    }
    switch (condition.need) {
        case Need::AnyMajority:
        case Need::MoreThanMajority: {
            Remedy remedy;
            for (const Without& missing : condition.without) {
                if (const auto input = repair_of(missing, missing.node); input && !is_cut(missing))
                    remedy.push_back(*input);
            }
            const auto has_cut = [](const Without& missing) {
                return is_cut(missing) || missing.link == Hindrance::Cut;
            };
            if (std::ranges::any_of(condition.without, has_cut)) remedy.emplace_back(sim::Heal{});
            return remedy;
        }
        case Need::Stands:
        case Need::HasCandidate:
            if (condition.node != raft::kNobody) return {sim::FireTimer{condition.node}};
            return {};
        case Need::OfLeadersTerm:
        case Need::LeaderKnows:
        case Need::CarriedByNext:
        case Need::ConflictComes: {
            const raft::ClientId client = sim::free_client(world);
            if (client == 0) return {};
            const NodeId leader = condition.need == Need::ConflictComes ? condition.peer : condition.node;
            const bool known = leader != raft::kNobody;
            return {sim::Request{client, known ? std::optional(leader) : std::nullopt, {raft::Op::Get, 0}}};
        }
        case Need::IsMember:
        case Need::IsSentLog: {
            const auto leader = sim::current_leader(world);
            const bool is_about_vote = condition.which == Case::NotAsked; // Adding a member does not change that.
            const bool is_already_member = condition.which == Case::Unaware || condition.which == Case::Unknown;
            if (!leader || is_about_vote || is_already_member) return {};
            const raft::Node& node = world.servers[*leader].node;
            sim::ChangeMembers change{node.target_members.empty() ? node.configuration.members : node.target_members};
            change.members.insert(condition.node);
            return {change};
        }
        default: break;
    }
    // One message of a later term is enough.
    const bool one_is_enough = condition.need == Need::HearsOfLaterTerm;
    std::vector<Without> missing_nodes = condition.without;
    // Nodes behind a cut link are still up.
    if (one_is_enough) std::stable_partition(missing_nodes.begin(), missing_nodes.end(), is_cut);
    Remedy remedy;
    for (const Without& missing : missing_nodes) {
        if (one_is_enough && !remedy.empty()) break;
        const bool is_peer = one_is_enough || condition.peer == missing.node;
        const NodeId other = is_peer ? condition.node : condition.peer;
        const bool is_link_known = !is_cut(missing) || other != raft::kNobody;
        if (const auto input = repair_of(missing, other); input && is_link_known) remedy.push_back(*input);
        if (missing.link != Hindrance::Cut) continue;
        remedy.push_back(other != raft::kNobody ? sim::Input(restore_link(other, missing.node)) : sim::Heal{});
    }
    return remedy;
}

// Combines all repairs, since one alone may not be enough. Returns nothing if there is only one.
Remedy all_repairs(std::span<const Remedy> remedies) {
    Remedy all;
    int count = 0;
    for (const Remedy& remedy : remedies) {
        if (!std::ranges::all_of(remedy, is_repair)) continue;
        ++count;
        for (const sim::Input& input : remedy) {
            if (std::ranges::find(all, input) == all.end()) all.push_back(input);
        }
    }
    if (std::ranges::count(all, sim::Input(sim::Heal{})) > 0) remove_link_restores(all);
    return count > 1 && std::ranges::find(remedies, all) == remedies.end() ? all : Remedy();
}

} // namespace

std::vector<Remedy> remedies_for(std::span<const Condition> conditions, const sim::World& world) {
    std::vector<Remedy> remedies;
    for (const Condition& condition : conditions) {
        Remedy remedy;
        for (const sim::Input& input : remedy_for(condition, world)) {
            if (std::ranges::find(remedy, input) == remedy.end()) remedy.push_back(input);
        }
        std::erase_if(remedy, [&](const sim::Input& input) { return !sim::has_effect(world, input); });
        const bool is_about_majority = condition.need == Need::AnyMajority || condition.need == Need::MoreThanMajority;
        for (const sim::Input& input : remedy) {
            if (is_about_majority && remedy.size() > 1) remedies.push_back({input}); // one of them may be enough
        }
        if (!remedy.empty() && std::ranges::find(remedies, remedy) == remedies.end())
            remedies.push_back(std::move(remedy));
    }
    if (Remedy all = all_repairs(remedies); !all.empty()) remedies.push_back(std::move(all));
    return remedies;
}

} // namespace why
