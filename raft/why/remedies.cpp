#include "raft/why/remedies.h"

#include <algorithm>
#include <optional>

#include "raft/sim/free_client.h"
#include "raft/why/acts.h"

namespace why {
namespace {

using Act = std::vector<sim::Input>;

bool is_cut(const Without& one) {
    return one.by == Hindrance::Cut || one.by == Hindrance::CutLater;
}

// The same input, whichever of the two nodes is named first.
sim::Mend mending(NodeId one, NodeId other) {
    return {std::min(one, other), std::max(one, other), true};
}

// The input that makes this node work together with the other again.
std::optional<sim::Input> repair_of(const Without& one, NodeId other) {
    if (one.stopped) return sim::Restart{one.node};
    switch (one.by) {
        case Hindrance::Stopped: return sim::Restart{one.node};
        case Hindrance::Paused: return sim::Resume{one.node};
        case Hindrance::Cut:
        case Hindrance::CutLater: return mending(other, one.node);
        default: return one.link == Hindrance::Cut ? std::optional(mending(other, one.node)) : std::nullopt;
    }
}

// For an act that heals all links.
void leave_out_mends(Act& act) {
    std::erase_if(act, [](const sim::Input& input) { return std::holds_alternative<sim::Mend>(input); });
}

// Repairs only as many nodes as are needed. Several cut links are repaired by one Heal.
Act remedy_for_number(const Condition& counted) {
    Act act;
    int nodes = 0;
    int links = 0;
    bool alone = false;                             // a node is cut off from all that could help
    std::vector<Without> without = counted.without; // a paused node has lost nothing, so it helps soonest
    std::stable_partition(without.begin(), without.end(),
                          [](const Without& one) { return one.by == Hindrance::Paused; });
    for (const Without& one : without) {
        if (counted.have.size() + nodes >= counted.needed) break;
        if (counted.node == raft::kNobody && is_cut(one)) {
            ++nodes;
            alone = true;
            continue;
        }
        const auto input = repair_of(one, counted.node);
        if (!input) continue;
        ++nodes;
        act.push_back(*input);
        if (is_cut(one)) ++links;
        if (one.link != Hindrance::Cut) continue;
        ++links;
        alone = alone || counted.node == raft::kNobody;
        if (!alone) act.emplace_back(mending(counted.node, one.node));
    }
    if (links < 2 && !alone) return act;
    leave_out_mends(act);
    act.emplace_back(sim::Heal{});
    return act;
}

Act remedy_for(const Condition& condition, const sim::World& world) {
    if (condition.standing == Standing::Met) return {};
    if (condition.needed > 0) {
        Act act = remedy_for_number(condition);
        const bool split =
            std::ranges::find(condition.without, Hindrance::OtherVote, &Without::by) != condition.without.end();
        if (act.empty() && condition.need == Need::HasVotes && split) act = {sim::FireTimer{condition.node}};
        return act;
    }
    switch (condition.need) {
        case Need::AnyMajority:
        case Need::MoreThanMajority: {
            Act act;
            for (const Without& one : condition.without) {
                if (const auto input = repair_of(one, one.node); input && !is_cut(one)) act.push_back(*input);
            }
            const auto has_cut = [](const Without& one) { return is_cut(one) || one.link == Hindrance::Cut; };
            if (std::ranges::any_of(condition.without, has_cut)) act.emplace_back(sim::Heal{});
            return act;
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
            const bool of_vote = condition.which == Case::NotAsked; // one more does not change that
            const bool is_one = condition.which == Case::Unaware || condition.which == Case::Unknown;
            if (!leader || of_vote || is_one) return {};
            const raft::Node& node = world.servers[*leader].node;
            sim::ChangeMembers change{node.wanted.empty() ? node.configuration.members : node.wanted};
            change.members.insert(condition.node);
            return {change};
        }
        default: break;
    }
    // One message of a later term is enough.
    const bool one_is_enough = condition.need == Need::HearsOfLaterTerm;
    std::vector<Without> without = condition.without;
    if (one_is_enough) std::stable_partition(without.begin(), without.end(), is_cut); // those nodes run
    Act act;
    for (const Without& one : without) {
        if (one_is_enough && !act.empty()) break;
        const bool of_node = one_is_enough || condition.peer == one.node;
        const NodeId other = of_node ? condition.node : condition.peer;
        const bool linked = !is_cut(one) || other != raft::kNobody;
        if (const auto input = repair_of(one, other); input && linked) act.push_back(*input);
        if (one.link != Hindrance::Cut) continue;
        act.push_back(other != raft::kNobody ? sim::Input(mending(other, one.node)) : sim::Heal{});
    }
    return act;
}

// All repairs at once: one alone may not be enough. Nothing if there is only one.
Act all_repairs(std::span<const Act> acts) {
    Act all;
    int count = 0;
    for (const Act& act : acts) {
        if (!std::ranges::all_of(act, is_repair)) continue;
        ++count;
        for (const sim::Input& input : act) {
            if (std::ranges::find(all, input) == all.end()) all.push_back(input);
        }
    }
    if (std::ranges::count(all, sim::Input(sim::Heal{})) > 0) leave_out_mends(all);
    return count > 1 && std::ranges::find(acts, all) == acts.end() ? all : Act();
}

} // namespace

std::vector<Act> remedies_for(std::span<const Condition> conditions, const sim::World& world) {
    std::vector<Act> acts;
    for (const Condition& condition : conditions) {
        Act act;
        for (const sim::Input& input : remedy_for(condition, world)) {
            if (std::ranges::find(act, input) == act.end()) act.push_back(input);
        }
        std::erase_if(act, [&](const sim::Input& input) { return !sim::changes(world, input); });
        const bool of_group = condition.need == Need::AnyMajority || condition.need == Need::MoreThanMajority;
        for (const sim::Input& input : act) {
            if (of_group && act.size() > 1) acts.push_back({input}); // one of them may be enough
        }
        if (!act.empty() && std::ranges::find(acts, act) == acts.end()) acts.push_back(std::move(act));
    }
    if (Act all = all_repairs(acts); !all.empty()) acts.push_back(std::move(all));
    return acts;
}

} // namespace why
