// Finds the causes and effects of an event by following the recorded causes across messages and nodes.
#pragma once

#include <cstdint>
#include <functional>

#include "raft/history/run.h"

namespace why::inline abi {

// Identifies an event of a run by its branch, time and number.
struct EventAt {
    history::BranchTime position;
    std::uint64_t number = 0;
};

// `led_to` is the number of the later event that this one caused, or 0 for the first event visited.
using Visit = std::function<void(const history::RecordedEvent&, std::uint64_t led_to)>;

inline constexpr std::size_t kMaxCauses = 200;
inline constexpr std::uint64_t kMaxSearchedEvents = 50'000;

// Visits the event and then all its causes, newest first: its direct cause, all votes of a majority, the request that
// created an entry, and whatever silenced a leader before an election timer fired. Stops at `earliest` or after
// kMaxCauses events.
//
// Its time does not grow with the length of the run, because it searches and replays only the kMaxSearchedEvents before
// the event. An older cause is still visited if a step refers to it directly, as to a crash that lasts. But its own
// causes are not, and no replay tests whether it was needed.
void each_cause(const history::Run& run, const EventAt& event, sim::Time earliest, const Visit& visit);

// Visits, in order, the known effects of the step that contains the event, up to and including `until` and at most
// `max_events` of them. The effects of timers that fire on their own are not included.
void each_effect(const history::History& history, const EventAt& event, sim::Time until, std::size_t max_events,
                 const std::function<void(const history::RecordedEvent&)>& visit);

// Returns whether the event starts a new chain of causes and effects: a timer that fires on its own, or a request from
// a steady load.
bool starts_chain(const history::Record& record);

} // namespace why::inline abi
