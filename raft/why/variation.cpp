#include "raft/why/variation.h"

#include "raft/sim/input_group.h"

namespace why::inline abi {

bool is_fault(const sim::Input& input) {
    return sim::traits_of(input).meaning == sim::InputMeaning::Fault;
}

bool is_repair(const sim::Input& input) {
    return sim::traits_of(input).meaning == sim::InputMeaning::Repair;
}

bool is_fault_or_timing(const sim::Input& input) {
    // A latency counts only as a fault, which it is not if it returns links to the cluster's timing.
    const bool sets_timing =
        sim::traits_of(input).acts_on == sim::ActsOn::Timing && !std::holds_alternative<sim::Latency>(input);
    return is_fault(input) || sets_timing;
}

raft::NodeId stopped_by(const sim::Input& input) {
    if (const auto* kill = std::get_if<sim::Kill>(&input)) return kill->node;
    const auto* pause = std::get_if<sim::Pause>(&input);
    return pause != nullptr ? pause->node : raft::kNobody;
}

raft::NodeId resumed_by(const sim::Input& input) {
    if (const auto* restart = std::get_if<sim::Restart>(&input)) return restart->node;
    const auto* resume = std::get_if<sim::Resume>(&input);
    return resume != nullptr ? resume->node : raft::kNobody;
}

bool sets_clock(const sim::Input& input) {
    return std::holds_alternative<sim::SetClock>(input);
}

sim::Timing with_change(sim::Timing timing, const sim::Timing& before, const sim::Timing& after) {
    const auto change = [&](auto... fields) {
        ((timing.*fields = before.*fields == after.*fields ? timing.*fields : after.*fields), ...);
    };
    using T = sim::Timing;
    change(&T::election, &T::heartbeat, &T::latency, &T::disk, &T::max_entries, &T::back_up);
    return timing;
}

std::vector<sim::TimedInput> without_inputs(const sim::InputSequence& original, const std::vector<bool>& omitted,
                                            const sim::Timing& initial_timing) {
    std::vector<sim::TimedInput> remaining;
    sim::Timing with_all = initial_timing;
    sim::Timing with_remaining = initial_timing;
    for (std::size_t i = 0; i < original.size(); ++i) {
        const sim::Timing before = with_all;
        sim::update_timing(original[i].input, with_all);
        if (omitted[i]) continue;
        with_remaining = with_change(with_remaining, before, with_all);
        sim::Input& kept = remaining.emplace_back(original[i]).input;
        if (auto* set = std::get_if<sim::SetTiming>(&kept)) set->timing = with_remaining;
        sim::update_timing(kept, with_remaining);
    }
    return remaining;
}

const history::Mark* find_input_mark(const history::History& history, const sim::TimedInput& input) {
    const auto& marks = history.outline().marks();
    // Matches except for the node, because the mark of an input for "the leader" names the actual node.
    const history::Mark* near_match = nullptr;
    auto next = std::ranges::lower_bound(marks, input.at, {}, &history::Mark::at);
    for (; next != marks.end() && next->at == input.at; ++next) {
        const history::Mark& mark = *next;
        if (mark.kind != history::Mark::Kind::ByUser || mark.input.index() != input.input.index()) continue;
        if (mark.input == input.input) return &mark;
        if (near_match == nullptr) near_match = &mark;
    }
    return near_match;
}

sim::Input resolved_input(const history::History& history, const sim::TimedInput& input) {
    const history::Mark* mark = find_input_mark(history, input);
    return mark != nullptr ? mark->input : input.input;
}

Variation make_variation(const std::vector<sim::TimedInput>& original, std::size_t first, std::size_t size,
                         const std::vector<sim::Input>& group, sim::Time at) {
    std::vector<sim::TimedInput> inputs = original;
    const auto removed = inputs.begin() + static_cast<std::ptrdiff_t>(first);
    inputs.erase(removed, removed + static_cast<std::ptrdiff_t>(size));
    auto position = std::ranges::upper_bound(inputs, at, {}, &sim::TimedInput::at);
    for (const sim::Input& input : group)
        position = std::next(inputs.insert(position, {at, input, &input != &group.front()}));
    const auto mismatch = std::ranges::mismatch(inputs, original);
    const auto keep = static_cast<std::size_t>(mismatch.in1 - inputs.begin());
    return {.keep = keep, .then = {mismatch.in1, inputs.end()}};
}

sim::Cursor cursor_before(const history::Run& run, history::BranchId branch, sim::Time diverges_at) {
    if (diverges_at == 0) return sim::Cursor(run.config());
    return run.history(branch).keyframe_at_or_before(diverges_at - 1).start;
}

} // namespace why::inline abi
