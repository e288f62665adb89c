#include "raft/why/variation.h"

#include "raft/sim/input_traits.h"

namespace why {

bool is_fault(const sim::Input& input) {
    return sim::traits_of(input).meaning == sim::InputMeaning::Fault;
}

bool is_fault_or_timing(const sim::Input& input) {
    return is_fault(input) || std::holds_alternative<sim::SetTiming>(input);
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
    const auto change = [&](auto... parts) {
        ((timing.*parts = before.*parts == after.*parts ? timing.*parts : after.*parts), ...);
    };
    using T = sim::Timing;
    change(&T::election, &T::heartbeat, &T::latency, &T::disk, &T::max_entries, &T::back_up);
    return timing;
}

std::vector<sim::TimedInput> left_out(const sim::Line& line, const std::vector<bool>& out, const sim::Timing& start) {
    std::vector<sim::TimedInput> kept;
    sim::Timing with_all = start;
    sim::Timing with_kept = start;
    for (std::size_t i = 0; i < line.size(); ++i) {
        const sim::Timing before = with_all;
        const auto* set = std::get_if<sim::SetTiming>(&line[i].input);
        const auto* slow = std::get_if<sim::Latency>(&line[i].input);
        const bool slows_all = slow != nullptr && !slow->from && !slow->to;
        if (set != nullptr) with_all = set->timing;
        if (slows_all) with_all.latency = slow->range;
        if (out[i]) continue;
        with_kept = with_change(with_kept, before, with_all);
        if (slows_all) with_kept.latency = slow->range;
        kept.push_back(line[i]);
        if (set != nullptr) kept.back().input = sim::SetTiming{with_kept};
    }
    return kept;
}

Variation changed(const std::vector<sim::TimedInput>& line, std::size_t first, std::size_t size,
                  const std::vector<sim::Input>& act, sim::Time at) {
    std::vector<sim::TimedInput> inputs = line;
    const auto out = inputs.begin() + static_cast<std::ptrdiff_t>(first);
    inputs.erase(out, out + static_cast<std::ptrdiff_t>(size));
    auto place = std::ranges::upper_bound(inputs, at, {}, &sim::TimedInput::at);
    for (const sim::Input& input : act)
        place = std::next(inputs.insert(place, {at, input, &input != &act.front()}));
    const auto same = std::ranges::mismatch(inputs, line);
    const auto keep = static_cast<std::size_t>(same.in1 - inputs.begin());
    return {.keep = keep, .then = {same.in1, inputs.end()}};
}

sim::Cursor cursor_before(const sim::Run& run, sim::BranchId branch, sim::Time parts) {
    if (parts == 0) return sim::Cursor(run.config());
    return run.history(branch).keyframe_before(parts - 1).start;
}

} // namespace why
