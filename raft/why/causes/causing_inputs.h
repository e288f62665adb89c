// Finds the user inputs that caused an event: those without which it would not have happened. Each input group is
// tested by replaying the run without it.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "raft/history/run.h"
#include "raft/sim/input.h"
#include "raft/why/causes/past.h"

namespace why {

// Describes an event and the inputs that may have caused it.
struct InputSearch {
    history::BranchTime position; // The branch and time of the event.
    // Recognises the event. In a replay with other inputs it may happen a little earlier or later, but only after
    // `not_before`.
    std::function<bool(const sim::TraceEvent&)> matches;
    sim::Time not_before = 0;
    std::function<bool(const sim::Input&)> may_be_cause;
    sim::Time since = 0; // Earlier inputs are ignored.
    // Optional. Matches something that did not precede the event. If it comes first in a replay, a later match is not
    // the same event.
    std::function<bool(const sim::TraceEvent&)> preempts = {};
};

// Returns the numbers of the events at which the causing inputs took effect. If several inputs would each have been
// enough, only the first counts.
std::vector<std::uint64_t> find_causing_inputs(const history::Run& run, const Past& past, const InputSearch& search);

// Like find_causing_inputs, for inputs before `since` that changed the behaviour of messages and timers. Returns those
// whose effect after `since` was needed for the event. If several have the same effect, the newest counts.
// `known_causes` holds the causing inputs after `since`.
std::vector<std::uint64_t> find_causing_settings(const history::Run& run, const Past& past, const InputSearch& search,
                                                 const std::vector<std::uint64_t>& known_causes);

// Like find_causing_inputs, for faults before `since` that still last at `moment`: stopped nodes, paused nodes and cut
// links. Returns those whose effect from then on was needed for the event. `known_causes` holds the causing inputs
// after `since`.
std::vector<std::uint64_t> find_lasting_faults(const history::Run& run, const Past& past, const InputSearch& search,
                                               sim::Time moment, const std::vector<std::uint64_t>& known_causes);

// Returns both the causing inputs since `search.since` and the earlier faults that still last at `moment`.
std::vector<std::uint64_t> find_causing_inputs_and_faults(const history::Run& run, const Past& past,
                                                          const InputSearch& search, sim::Time moment);

// Returns the event numbers of the inputs before an event that set the timing, a latency, a clock or the members,
// oldest first. The result is empty if there are more than `max_count` or if some lie before `past`, because a setting
// could then override one that is not listed.
std::vector<std::uint64_t> settings_before(const Past& past, std::uint64_t before, std::size_t max_count);

// Returns the input as it took effect, with "the leader" replaced by the node that was leader then.
sim::Input resolved_input(const history::History& history, const sim::TimedInput& input);

// True for inputs that let nodes communicate again.
bool is_repair(const sim::Input& input);

} // namespace why
