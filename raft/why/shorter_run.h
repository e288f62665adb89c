// An event in a run with fewer acts of the user.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/history/run.h"
#include "raft/why/causes.h"

namespace why {

struct ShorterRun {
    sim::Run run;
    EventAt event; // in that run
};

// The run without some acts, if the same event happens there at the same time, by the same rule, and with as many
// entries; nullopt: it needs them. Without a crash there is no restart either. `acts`: the numbers of the events at
// which they took effect.
std::optional<ShorterRun> run_without(const sim::Run& run, const EventAt& event,
                                      const std::vector<std::uint64_t>& acts);

// The number of the event in a history that is the same as this one of another history: the same node does the same at
// the same time, for whatever reason. 0: there is none.
std::uint64_t find_same(const sim::History& history, const sim::RecordedEvent& event);

} // namespace why
