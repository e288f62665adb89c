// A branch's inputs with a change, for playing an alternative run.
#pragma once

#include <algorithm>
#include <cstddef>
#include <vector>

#include "raft/history/run.h"

namespace why::inline abi {

// The first `keep` inputs of the original sequence, followed by `then`.
struct Variation {
    std::size_t keep = 0;
    std::vector<sim::TimedInput> then;

    friend bool operator==(const Variation&, const Variation&) = default;
};

// Returns the first time at which the variation may differ from the original sequence, or kNever if they are equal.
inline sim::Time differs_from(const Variation& variation, const sim::InputSequence& original) {
    const sim::Time first_dropped_at = variation.keep < original.size() ? original[variation.keep].at : sim::kNever;
    return variation.then.empty() ? first_dropped_at : std::min(first_dropped_at, variation.then.front().at);
}

inline std::vector<sim::TimedInput> inputs_of(const Variation& variation, const sim::InputSequence& original) {
    std::vector<sim::TimedInput> inputs = original.first(variation.keep).to_vector();
    inputs.insert(inputs.end(), variation.then.begin(), variation.then.end());
    return inputs;
}

// Returns whether the input is a fault: a harmful input that the user could have omitted or applied at another time.
bool is_fault(const sim::Input& input);
// Returns whether the input lets nodes communicate again.
bool is_repair(const sim::Input& input);

// Returns whether the input can block or delay messages.
bool is_fault_or_timing(const sim::Input& input);

// Returns `timing` with those fields changed in which `after` differs from `before`.
sim::Timing with_change(sim::Timing timing, const sim::Timing& before, const sim::Timing& after);

// Returns the inputs that `omitted` does not mark. A SetTiming repeats what earlier inputs have set, so it is rewritten
// to repeat only what the remaining inputs have set. `initial_timing` is the timing before all inputs.
std::vector<sim::TimedInput> without_inputs(const sim::InputSequence& original, const std::vector<bool>& omitted,
                                            const sim::Timing& initial_timing);

// Return the node that the input stops or brings back, respectively, or kNobody. A kill of "the leader" gives
// kTheLeader.
raft::NodeId stopped_by(const sim::Input& input);
raft::NodeId resumed_by(const sim::Input& input);

bool sets_clock(const sim::Input& input);

// Returns the mark of the event at which the input took effect, or nullptr if it changed nothing.
const history::Mark* find_input_mark(const history::History& history, const sim::TimedInput& input);

// Returns the input as it took effect, with "the leader" replaced by the node that was leader then.
sim::Input resolved_input(const history::History& history, const sim::TimedInput& input);

// Returns the variation that removes `size` inputs from index `first` on and inserts `group` at `at`, after all other
// inputs of that time.
Variation make_variation(const std::vector<sim::TimedInput>& original, std::size_t first, std::size_t size,
                         const std::vector<sim::Input>& group, sim::Time at);

// Returns a recorded cursor before `diverges_at`, from which a variation that differs from then on can be played.
sim::Cursor cursor_before(const history::Run& run, history::BranchId branch, sim::Time diverges_at);

} // namespace why::inline abi
