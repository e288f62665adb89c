// Finds the stops that lie beyond the known history. It plays a copy of the branch, so the history does not grow: later
// events stay hidden, and an input at the current time starts no new branch.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "raft/history/run.h"

namespace history::inline abi {

class StopForecast {
  public:
    struct Result {
        const Stops& stops;        // valid until the next call, or until the run changes
        sim::Time final_until = 0; // no later event changes the stops up to this time
        bool is_complete = false;  // false: another call is needed
    };

    // Plays until the stops are final up to the end of the StopInterval that contains `position`, or up to `latest` if
    // that comes first. It plays about `max_events` events at most, and the next call continues from there.
    Result look_ahead(const Run& run, BranchTime position, sim::Time latest, std::uint64_t max_events);

  private:
    struct Copy {
        Identity identity;
        std::size_t input_count = 0; // a branch keeps its identity when an input is added at its end
        sim::Cursor cursor;
        DerivedData derived;
    };

    void play_on(const Run& run, BranchId branch, sim::Time until);

    std::optional<Copy> copy_;
};

// Returns when the messages of the next timer that expires have all arrived or been lost. In a quiet cluster, that is
// the end of the next round of heartbeats. If no timer expires within an election timeout, returns the time of the
// first event after that, or of the last event if none follows. A long resume and a burst (sim/world.h) each count as a
// round.
sim::Time end_of_next_round(const Run& run, BranchTime position);

} // namespace history::inline abi
