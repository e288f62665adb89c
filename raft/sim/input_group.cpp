#include "raft/sim/input_group.h"

#include <algorithm>
#include <array>
#include <set>
#include <variant>

namespace sim::inline abi {
namespace {

using GroupKind = InputGroup::Kind;
using Inputs = std::span<const Input>;

template <class InputType>
std::size_t count_consecutive(Inputs inputs, std::size_t from) {
    std::size_t end = from;
    while (end < inputs.size() && std::holds_alternative<InputType>(inputs[end]))
        ++end;
    return end - from;
}

// Counts the consecutive FireTimer inputs starting at `from`, stopping at the first repeated node.
std::size_t count_consecutive_timers(Inputs inputs, std::size_t from) {
    raft::NodeSet fired;
    std::size_t end = from;
    for (; end < inputs.size(); ++end) {
        const auto* fire = std::get_if<FireTimer>(&inputs[end]);
        const bool is_valid = fire != nullptr && fire->node < raft::kMaxNodes;
        if (!is_valid || fired.contains(fire->node)) break;
        fired.insert(fire->node);
    }
    return end - from;
}

// Each of the next three functions returns how many inputs at the front form its situation, or 0 if they do not.

// Matches the output of sim::inputs_for: the leader may be killed, several nodes start an election, and all but one of
// the requests to each voter are delayed. In manual mode and in older recordings, that one request is delivered
// instead.
std::size_t size_of_split_vote(Inputs inputs) {
    const std::size_t kills = count_consecutive<Kill>(inputs, 0);
    const std::size_t candidates = count_consecutive_timers(inputs, kills);
    if (kills > 1 || candidates < 2) return 0;
    const std::size_t delivered = count_consecutive<Deliver>(inputs, kills + candidates);
    const std::size_t delayed = delivered == 0 ? count_consecutive<Delay>(inputs, kills + candidates) : 0;
    if (kills + delivered + delayed == 0) return 0; // only timers fired
    const std::size_t max_voters = raft::kMaxNodes - candidates;
    return kills + candidates + std::min(delivered, max_voters) + std::min(delayed, max_voters * (candidates - 1));
}

// Matches the output of sim::inputs_for: a request reaches the leader if it has no new entry, its timer fires if it has
// not sent the entry yet, one copy is delivered, all others are dropped, and the leader is killed.
std::size_t size_of_kill_after_copy(Inputs inputs) {
    std::size_t index = 0;
    if (count_consecutive<Request>(inputs, 0) == 1 && count_consecutive<Deliver>(inputs, 1) > 0) index = 2;
    const auto* fire = index < inputs.size() ? std::get_if<FireTimer>(&inputs[index]) : nullptr;
    if (fire != nullptr) ++index;
    if (count_consecutive<Deliver>(inputs, index) != 1) return 0;
    ++index;
    const std::size_t drops = count_consecutive<Drop>(inputs, index);
    index += drops;
    const auto* kill = index < inputs.size() ? std::get_if<Kill>(&inputs[index]) : nullptr;
    const bool is_other_node = kill != nullptr && fire != nullptr && fire->node != kill->node;
    const bool lacks_timer_and_drops = fire == nullptr && drops == 0;
    if (kill == nullptr || is_other_node || lacks_timer_and_drops) return 0;
    return index + 1;
}

// Matches the output of sim::inputs_for: the leader is asked to change the membership, its messages are dropped and it
// is isolated; then another node wins an election and is also asked to change the membership.
std::size_t size_of_two_changes(Inputs inputs) {
    std::size_t index = count_consecutive<ChangeMembers>(inputs, 0);
    if (index != 1) return 0;
    index += count_consecutive<Drop>(inputs, index);
    if (count_consecutive<Isolate>(inputs, index) != 1 || count_consecutive_timers(inputs, index + 1) != 1) return 0;
    index += 2;
    index += count_consecutive<Deliver>(inputs, index);
    return count_consecutive<ChangeMembers>(inputs, index) > 0 ? index + 1 : 0;
}

struct NodeCollector {
    raft::NodeSet& nodes;
    void operator()(const auto& input) const {
        if constexpr (requires { input.node; }) {
            if (input.node < raft::kMaxNodes) nodes.insert(input.node);
        }
    }
};

template <class InputType>
bool all_are(Inputs inputs) {
    return count_consecutive<InputType>(inputs, 0) == inputs.size();
}

// Returns the nodes that have all of their links restored, or an empty set if any other link is restored too.
raft::NodeSet rejoining_nodes(Inputs inputs, int nodes) {
    std::array<raft::NodeSet, raft::kMaxNodes> restored;
    for (const Input& input : inputs) {
        const auto& restore = std::get<RestoreLink>(input);
        if (!restore.both || restore.from >= raft::kMaxNodes || restore.to >= raft::kMaxNodes) return {};
        restored.at(restore.from).insert(restore.to);
        restored.at(restore.to).insert(restore.from);
    }
    raft::NodeSet joined;
    for (NodeId node = 0; node < nodes; ++node) {
        if (restored.at(node).size() == nodes - 1) joined.insert(node);
    }
    const bool only_their_links = std::ranges::all_of(inputs, [&](const Input& input) {
        const auto& restore = std::get<RestoreLink>(input);
        return joined.contains(restore.from) || joined.contains(restore.to);
    });
    return only_their_links ? joined : raft::NodeSet();
}

// Returns whether every input isolates a node or cuts a link whose ends are in different groups afterwards.
bool is_split(Inputs inputs, const Groups& groups_after) {
    return std::ranges::all_of(inputs, [&](const Input& input) {
        if (std::holds_alternative<Isolate>(input)) return true;
        const auto& cut = std::get<Cut>(input);
        const bool is_valid = cut.from < raft::kMaxNodes && cut.to < raft::kMaxNodes;
        return is_valid && groups_after.by_node.at(cut.from) != groups_after.by_node.at(cut.to);
    });
}

// A group is described by a count, as in "four links cut". That count would be wrong if two inputs were for the same
// client, or if isolated nodes were mixed with single links.
bool can_be_counted(Inputs inputs) {
    std::set<raft::ClientId> clients;
    for (const Input& input : inputs) {
        const auto* load = std::get_if<Load>(&input);
        if (load != nullptr && !clients.insert(load->client).second) return false;
    }
    const auto isolates = [](const Input& input) { return std::holds_alternative<Isolate>(input); };
    return std::ranges::all_of(inputs, isolates) || std::ranges::none_of(inputs, isolates);
}

// A group of only crashes, or of only cuts, is not a set-up, because it has a more precise kind.
bool is_set_up(Inputs inputs) {
    const auto prepares_cluster = [](const Input& input) {
        return group_kind_of(input) == GroupKind::SetUp || std::holds_alternative<Kill>(input) ||
               std::holds_alternative<Cut>(input) || std::holds_alternative<Loss>(input);
    };
    return std::ranges::all_of(inputs, prepares_cluster) && !all_are<Kill>(inputs) && !all_are<Cut>(inputs);
}

} // namespace

GroupKind group_kind_of(const Input& input) {
    return traits_of(input).group_kind;
}

bool update_timing(const Input& input, Timing& timing) {
    if (const auto* set = std::get_if<SetTiming>(&input)) {
        timing = set->timing;
        return true;
    }
    const auto* latency = std::get_if<Latency>(&input);
    if (latency == nullptr || latency->from || latency->to) return false;
    timing.latency = *latency->range;
    return true;
}

std::size_t size_of_situation(Inputs inputs) {
    return std::max({size_of_split_vote(inputs), size_of_kill_after_copy(inputs), size_of_two_changes(inputs)});
}

bool is_named_group(Inputs inputs) {
    if (inputs.size() < 2 || size_of_situation(inputs) == inputs.size() || is_set_up(inputs)) return true;
    const GroupKind kind = group_kind_of(inputs.front());
    const auto is_same_kind = [&](const Input& input) { return group_kind_of(input) == kind; };
    return kind != GroupKind::Single && std::ranges::all_of(inputs, is_same_kind) && can_be_counted(inputs);
}

InputGroup input_group_of(Inputs inputs, int nodes, const Groups& groups_after) {
    InputGroup group;
    if (inputs.size() < 2 || !is_named_group(inputs)) return group;
    group.kind = is_set_up(inputs) ? GroupKind::SetUp : group_kind_of(inputs.front());
    if (group.kind == GroupKind::SetUp) return group;
    if (size_of_split_vote(inputs) == inputs.size()) {
        group.kind = GroupKind::SplitVote;
        if (const auto* kill = std::get_if<Kill>(&inputs.front())) {
            group.killed = kill->node;
            inputs = inputs.subspan(1); // so that group.nodes gets only the candidates
        }
    } else if (size_of_kill_after_copy(inputs) == inputs.size()) {
        group.kind = GroupKind::KillAfterFirstCopy;
        inputs = inputs.last(1); // so that group.nodes gets only the killed leader
    } else if (size_of_two_changes(inputs) == inputs.size()) {
        group.kind = GroupKind::TwoChanges; // group.nodes gets the two leaders, as the inputs name no other node
    } else if (group.kind == GroupKind::RestartAndResume) {
        if (all_are<Restart>(inputs)) group.kind = GroupKind::Restart;
        if (all_are<Resume>(inputs)) group.kind = GroupKind::Resume;
    } else if (group.kind == GroupKind::RestoreLinks) {
        group.nodes = rejoining_nodes(inputs, nodes);
        if (!group.nodes.empty()) group.kind = GroupKind::Rejoin;
        return group;
    } else if (group.kind == GroupKind::CutLinks && is_split(inputs, groups_after)) {
        group.kind = GroupKind::Split;
        return group;
    }
    for (const Input& input : inputs)
        std::visit(NodeCollector{group.nodes}, input);
    return group;
}

} // namespace sim::inline abi
