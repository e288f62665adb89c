// Finds an event again in a run with fewer user inputs.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/history/run.h"
#include "raft/why/causes/causes.h"

namespace why {

struct ReducedRun {
    history::Run run;
    EventAt event; // The matching event in that run.
};

// Returns the run without some inputs if the same event happens there at the same time, by the same rule and with as
// many entries. Returns nullopt if the event needs them. Omitting a crash also omits its restart. `input_events` holds
// the numbers of the events at which the inputs took effect.
std::optional<ReducedRun> run_without(const history::Run& run, const EventAt& event,
                                      const std::vector<std::uint64_t>& input_events);

// Returns the number of the event in `history` that matches this event of another history, or 0. Events match if the
// same node does the same thing at the same time, for whatever reason.
std::uint64_t find_same(const history::History& history, const history::RecordedEvent& event);

} // namespace why
