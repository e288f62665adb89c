// Plays a run with different inputs to see whether a goal is reached. Random choices have no state (random.h), so
// everything that the difference does not affect stays the same.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/history/run.h"
#include "raft/why/answers/goal.h"
#include "raft/why/variation.h"

namespace why::inline abi {

class Trial {
  public:
    // Tests whether the goal is reached between `not_before` and `latest`, both included. A goal that cannot be undone
    // may be reached earlier.
    Trial(const history::Run& run, history::BranchId branch, const Variation& variation, const Goal& goal,
          sim::Time not_before, sim::Time latest);

    // Plays about `events` more events. Returns true if the result is known.
    bool advance(std::uint64_t events);

    // Returns the first time at which the goal is reached, or nullopt if that is not by `latest`.
    std::optional<sim::Time> at() const { return at_; }

    // The world at the newest event that was played.
    const sim::World& world() const { return cursor_.world(); }

  private:
    std::vector<sim::TimedInput> inputs_;
    sim::Cursor cursor_;
    Goal goal_;
    std::uint64_t known_events_; // The number of events in the original run up to `not_before`.
    sim::Time not_before_;
    sim::Time latest_;
    std::optional<sim::Time> at_;
};

} // namespace why::inline abi
