// The inputs of a branch with a change, to play another future.
#pragma once

#include <algorithm>
#include <cstddef>
#include <vector>

#include "raft/history/run.h"

namespace why {

// The first `keep` inputs of the original line, followed by `then`.
struct Variation {
    std::size_t keep = 0;
    std::vector<sim::TimedInput> then;

    friend bool operator==(const Variation&, const Variation&) = default;
};

// The first time at which the variation may differ from the original line; kNever: they are equal.
inline sim::Time differs_from(const Variation& variation, const sim::Line& line) {
    const sim::Time left = variation.keep < line.size() ? line[variation.keep].at : sim::kNever;
    return variation.then.empty() ? left : std::min(left, variation.then.front().at);
}

inline std::vector<sim::TimedInput> inputs_of(const Variation& variation, const sim::Line& line) {
    std::vector<sim::TimedInput> inputs = line.first(variation.keep).to_vector();
    inputs.insert(inputs.end(), variation.then.begin(), variation.then.end());
    return inputs;
}

// True for inputs that do harm and that the user could have left out or done at another time.
bool is_fault(const sim::Input& input);
// True for all that can keep messages away, or make them late.
bool is_fault_or_timing(const sim::Input& input);

// `timing`, changed in those parts in which `after` differs from `before`.
sim::Timing with_change(sim::Timing timing, const sim::Timing& before, const sim::Timing& after);

// The inputs without those that `out` marks. A SetTiming repeats what earlier inputs have set; here it repeats only
// what those have set that are kept. `start`: the timing before all of them.
std::vector<sim::TimedInput> left_out(const sim::Line& line, const std::vector<bool>& out, const sim::Timing& start);

// The node that the input stops, or makes run again; kNobody: it does neither. Of a kill of "the leader": kTheLeader.
raft::NodeId stopped_by(const sim::Input& input);
raft::NodeId resumed_by(const sim::Input& input);

bool sets_clock(const sim::Input& input);

// The line without `size` inputs from index `first` on, and with the inputs `act` at a time, after all others of that
// time.
Variation changed(const std::vector<sim::TimedInput>& line, std::size_t first, std::size_t size,
                  const std::vector<sim::Input>& act, sim::Time at);

// A recorded cursor before `parts`, from which a variation that differs from then on can be played.
sim::Cursor cursor_before(const sim::Run& run, sim::BranchId branch, sim::Time parts);

} // namespace why
