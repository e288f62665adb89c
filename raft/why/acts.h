// Finds the user's acts that caused an event: those without which it would not have happened. Acts are tested by
// replaying the run without them.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "raft/history/run.h"
#include "raft/sim/input.h"
#include "raft/why/past.h"

namespace why {

// An event, and the acts that may have caused it.
struct ActSearch {
    sim::Place place; // of the event
    // Recognises the event. In another future it may happen a little earlier or later, but after `not_before`.
    std::function<bool(const sim::TraceEvent&)> happens;
    sim::Time not_before = 0;
    std::function<bool(const sim::Input&)> may_be_behind;
    sim::Time since = 0; // earlier acts are left out
    // Optional: what did not come before the event. In a future in which it comes first, the event is another one.
    std::function<bool(const sim::TraceEvent&)> comes_too_late = {};
};

// Returns the numbers of the events at which the acts that caused it took effect. Of several that would each have been
// enough, only the first counts.
std::vector<std::uint64_t> find_causing_acts(const sim::Run& run, const Past& past, const ActSearch& search);

// The same for acts before `since` that changed how messages and timers behave from then on: those without whose effect
// on what came after `since` the event would not have happened. Of several with the same effect, the newest. `told`:
// the acts since then that caused it.
std::vector<std::uint64_t> find_causing_settings(const sim::Run& run, const Past& past, const ActSearch& search,
                                                 const std::vector<std::uint64_t>& told);

// The same for faults before `since` that still last at `moment`: stopped and paused nodes, and cut links. Those
// without which, from then on, the event would not have happened. `told`: the acts since then that caused it.
std::vector<std::uint64_t> find_lasting_faults(const sim::Run& run, const Past& past, const ActSearch& search,
                                               sim::Time moment, const std::vector<std::uint64_t>& told);

// Both: the acts since `search.since`, and the faults before that still last at `moment`.
std::vector<std::uint64_t> find_acts_and_faults(const sim::Run& run, const Past& past, const ActSearch& search,
                                                sim::Time moment);

// The numbers of the acts before an event that set the timing, a latency, a clock or the members, the oldest first.
// None if there are more than `most`, or some before `past`: what they end would not be among them.
std::vector<std::uint64_t> settings_before(const Past& past, std::uint64_t before, std::size_t most);

// The input as it took effect: it names the node that led then where it said "the leader".
sim::Input as_taken(const sim::History& history, const sim::TimedInput& input);

// True for inputs that let nodes communicate again.
bool is_repair(const sim::Input& input);

} // namespace why
