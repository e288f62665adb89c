#include "raft/why/causes/fault_state.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "raft/sim/cuts.h"

namespace why {
namespace {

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

} // namespace why
