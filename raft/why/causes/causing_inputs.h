// Finds the user inputs that caused an event: those without which it would not have happened. Each input group is
// tested by replaying the run without it. An imported trace cannot be replayed, so nothing is found there.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "raft/why/causes/past.h"

namespace why::inline abi {

using EventNumbers = std::vector<std::uint64_t>;

// Describes an event and the inputs that may have caused it.
struct InputSearch {
    sim::Time at = 0; // the time of the event
    // Recognises the event. In a replay with other inputs it may happen a little earlier or later, but only after
    // `not_before`.
    std::function<bool(const sim::TraceEvent&)> matches;
    std::function<bool(const sim::Input&)> may_be_cause;
    sim::Time since = 0; // inputs from this time on are recent; earlier ones matter only if their effect lasts
    sim::Time not_before = since;
    // Optional. Matches something that did not precede the event. If it comes first in a replay, a later match is not
    // the same event.
    std::function<bool(const sim::TraceEvent&)> preempts = {};
};

// Appends the numbers of the events at which the causing recent inputs took effect. If several inputs would each have
// been enough, only the first counts.
void add_recent_inputs(const Past& past, const InputSearch& search, EventNumbers& causes);

// Appends the earlier inputs that changed the behaviour of messages or timers, if the event needed their effect after
// `since`. If several have the same effect, the newest counts. `causes` must hold the causing recent inputs.
void add_lasting_settings(const Past& past, const InputSearch& search, EventNumbers& causes);

// Appends the earlier inputs that stopped or paused nodes or cut links, if the event needed their effect from `moment`
// on. `causes` must hold the causing recent inputs.
void add_lasting_faults(const Past& past, const InputSearch& search, sim::Time moment, EventNumbers& causes);

} // namespace why::inline abi
