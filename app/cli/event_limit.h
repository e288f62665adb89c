// How many events a command plays at most, and playing within that limit.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "app/cli/subcommand.h"
#include "raft/history/run.h"
#include "raft/sim/cursor.h"
#include "raft/sim/input.h"
#include "raft/sim/time.h"

namespace app {

// The default limits. A command that builds a history needs more time and memory for each event.
inline constexpr std::uint64_t kMaxCheckedEvents = 500'000'000;
inline constexpr std::uint64_t kMaxHistoryEvents = 100'000'000;

// The events that a command plays between two calls of EventLimit::check.
inline constexpr std::uint64_t kEventsPerCheck = 10'000;

// Declares --max-events. The help gives the present value of `max_events` as the default.
void add_max_events_option(Subcommand& command, std::uint64_t& max_events);

// Watches a run on its way to a moment, and refuses the moment as soon as it is clearly too far away.
class EventLimit {
  public:
    // `subject` says where the moment comes from, such as "--at".
    EventLimit(std::string subject, std::uint64_t max_events);

    // Call it regularly until `goal` is reached. Throws an OptionError if the run has passed the limit, or will pass it
    // by far at its present pace.
    void check(const sim::Cursor& cursor, const sim::InputSequence& inputs, sim::Time goal);

  private:
    // A point of the run since which no input has changed its pace.
    struct Sample {
        sim::Time at = 0;
        std::uint64_t events = 0;
        std::size_t inputs_applied = 0;
    };

    [[noreturn]] void refuse(const std::string& distance) const;

    std::string subject_;
    std::uint64_t max_events_;
    Sample since_;
};

// Shows on the progress line how far a run is on its way to `goal`.
void show_playing(sim::Time now, sim::Time goal);

// Plays the first branch up to a moment, with a progress line. The run keeps only the events that are read later.
void play_to(history::Run& run, sim::Time goal, EventLimit limit);

} // namespace app
