#include "raft/why/causes/outages.h"

#include <algorithm>
#include <utility>

#include "raft/sim/input_group.h"
#include "raft/why/variation.h"

namespace why::inline abi {
namespace {

using history::Mark;

// The next three functions return whether a node or a link is down after an input, or nullopt if the input does not
// affect it.
std::optional<bool> is_stopped_after(const Mark& mark, raft::NodeId node) {
    if (mark.node != node) return std::nullopt;
    if (stopped_by(mark.input) != raft::kNobody) return true;
    return resumed_by(mark.input) != raft::kNobody ? std::optional(false) : std::nullopt;
}

// The input affects the link if the result is the same whether the link was cut or not.
std::optional<bool> is_cut_after(const Past& past, const Mark& mark, raft::NodeId from, raft::NodeId to) {
    const int nodes = past.history().newest_world().node_count();
    sim::Cuts before{};
    const std::optional<sim::Cuts> if_intact = sim::cuts_after(before, nodes, mark.input);
    before[from][to] = true;
    const std::optional<sim::Cuts> if_cut = sim::cuts_after(before, nodes, mark.input);
    if (!if_intact || !if_cut || (*if_intact)[from][to] != (*if_cut)[from][to]) return std::nullopt;
    return (*if_cut)[from][to];
}

std::optional<bool> drops_all_after(const Mark& mark, raft::NodeId from, raft::NodeId to) {
    const auto* loss = std::get_if<sim::Loss>(&mark.input);
    const bool affects_link = loss != nullptr && sim::applies_to_link(*loss, from, to);
    return affects_link ? std::optional(loss->percent == 100) : std::nullopt;
}

// Returns the newest outage that began before `before`. Its `end` is 0 if it still lasts.
template <class IsDown>
Outage last_outage(const Past& past, std::uint64_t before, IsDown is_down) {
    Outage outage;
    past.newest_input(before, [&](const Mark& mark) {
        const std::optional<bool> down = is_down(mark);
        if (down == false && outage.begin != 0) return true;
        if (down) (*down ? outage.begin : outage.end) = mark.number;
        return false;
    });
    return outage;
}

FaultState faults_after(FaultState state, const sim::Input& input, int nodes) {
    bool names_leader = false;
    sim::for_each_named_node(input, [&](const auto& node) { names_leader = names_leader || node == sim::kTheLeader; });
    if (names_leader) return state;
    if (const auto* kill = std::get_if<sim::Kill>(&input)) {
        state.stopped.insert(kill->node);
        state.paused.remove(kill->node);
    } else if (const auto* restart = std::get_if<sim::Restart>(&input)) {
        state.stopped.remove(restart->node);
    } else if (const auto* pause = std::get_if<sim::Pause>(&input)) {
        if (!state.stopped.contains(pause->node)) state.paused.insert(pause->node);
    } else if (const auto* resume = std::get_if<sim::Resume>(&input)) {
        state.paused.remove(resume->node);
    } else {
        state.cuts = sim::cuts_after(state.cuts, nodes, input).value_or(state.cuts);
    }
    return state;
}

} // namespace

std::vector<Outage> outages_before(const Past& past, const PastEvent& delivery) {
    const raft::NodeId from = delivery.peer;
    const raft::NodeId to = delivery.node;
    std::vector<Outage> outages;
    const auto add = [&](std::uint64_t before, auto is_down) {
        const Outage outage = last_outage(past, before, is_down);
        if (outage.begin != 0 && outage.end != 0) outages.push_back(outage);
    };
    if (delivery.is_delivery_between_nodes()) {
        add(delivery.cause, [&](const Mark& mark) { return is_cut_after(past, mark, from, to); });
        add(delivery.cause, [&](const Mark& mark) { return drops_all_after(mark, from, to); });
        add(delivery.cause, [&](const Mark& mark) { return is_stopped_after(mark, from); });
    }
    add(delivery.number, [&](const Mark& mark) { return is_stopped_after(mark, to); });
    return outages;
}

PastEvent last_stop(const Past& past, std::uint64_t before, raft::NodeId node) {
    return past.newest_input(before, [&](const Mark& mark) { return is_stopped_after(mark, node) == true; });
}

PastEvent lasting_stop(const Past& past, std::uint64_t before, raft::NodeId node) {
    const PastEvent last =
        past.newest_input(before, [&](const Mark& mark) { return is_stopped_after(mark, node).has_value(); });
    return last && stopped_by(last.input()) != raft::kNobody ? last : PastEvent();
}

PastEvent end_of_stop(const Past& past, const PastEvent& stop) {
    if (stop.kind != PastEvent::Kind::Input || stopped_by(stop.input()) == raft::kNobody) return {};
    std::uint64_t end = 0;
    past.newest_input(past.end(), [&](const Mark& mark) {
        if (is_stopped_after(mark, stop.node) == false) end = mark.number;
        return mark.number <= stop.number;
    });
    return past.find(end);
}

PastEvent lasting_cut(const Past& past, std::uint64_t before, raft::NodeId from, raft::NodeId to) {
    if (from >= raft::kMaxNodes) return {};
    const Outage cut = last_outage(past, before, [&](const Mark& mark) { return is_cut_after(past, mark, from, to); });
    return past.find(cut.end == 0 ? cut.begin : 0);
}

PastEvent last_loss_rate(const Past& past, std::uint64_t before, raft::NodeId from, raft::NodeId to) {
    return past.newest_input(before, [&](const Mark& mark) { return drops_all_after(mark, from, to).has_value(); });
}

FaultState faults_of(const sim::World& world) {
    FaultState state{.stopped = {}, .paused = {}, .cuts = sim::cuts_of(world)};
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        if (!world.servers[node].up) state.stopped.insert(node);
        if (world.servers[node].paused) state.paused.insert(node);
    }
    return state;
}

std::vector<sim::Input> repairs_between(const FaultState& actual, const FaultState& wanted, int nodes) {
    std::vector<sim::Input> inputs;
    for (raft::NodeId node = 0; node < nodes; ++node) {
        if (actual.stopped.without(wanted.stopped).contains(node)) inputs.emplace_back(sim::Restart{node});
        if (actual.paused.without(wanted.paused).contains(node)) inputs.emplace_back(sim::Resume{node});
        for (raft::NodeId to = 0; to < nodes; ++to) {
            if (actual.cuts[node][to] && !wanted.cuts[node][to]) inputs.emplace_back(sim::RestoreLink{node, to, false});
        }
    }
    return inputs;
}

FaultReplay::FaultReplay(const sim::World& start, std::vector<sim::Input> inputs)
    : nodes_(start.node_count()),
      inputs_(std::move(inputs)),
      omitted_(inputs_.size()),
      states_(inputs_.size() + 1, faults_of(start)),
      changed_(Range{0, inputs_.size()}) {}

void FaultReplay::set_omitted(std::size_t first, std::size_t count, bool omitted) {
    const std::size_t end = std::min(first + count, inputs_.size());
    if (first >= end) return;
    for (std::size_t i = first; i < end; ++i)
        omitted_[i] = omitted;
    changed_ = changed_ ? Range{std::min(changed_->first, first), std::max(changed_->end, end)} : Range{first, end};
}

const FaultState& FaultReplay::result() {
    if (!changed_) return states_.back();
    for (std::size_t i = changed_->first; i < inputs_.size(); ++i) {
        const FaultState next = omitted_[i] ? states_[i] : faults_after(states_[i], inputs_[i], nodes_);
        if (i + 1 >= changed_->end && next == states_[i + 1]) break; // all later states stay as they are
        states_[i + 1] = next;
    }
    changed_.reset();
    return states_.back();
}

} // namespace why::inline abi
