// A range of past events, searched from newest to oldest.
#pragma once

#include <algorithm>
#include <optional>

#include "raft/history/history.h"

namespace why {

class Past {
  public:
    // The events from `earliest` up to and including `last`.
    Past(const history::History& history, sim::Time last, sim::Time earliest)
        : history_(history),
          earliest_(std::min(earliest, last)),
          first_(history.first_event_at(earliest_)),
          end_(history.first_event_at(last + 1)) {}

    // The event with this number; nullopt if it is outside this range of time.
    std::optional<history::RecordedEvent> find(std::uint64_t number) const {
        if (number < first_ || number >= end_) return std::nullopt;
        return history_.event(number);
    }

    // Calls `visit(event)` for the events before `number`, newest first, until it returns true.
    template <class Visitor>
    void scan_backward(std::uint64_t number, Visitor visit) const {
        number = std::min(number, end_);
        if (number <= first_) return;
        const history::EventRange events(history_, first_, number);
        for (auto event = events.end(); event != events.begin();) {
            if (visit(*--event)) return;
        }
    }

    // Returns the number of the newest event, or 0 if there is none.
    std::uint64_t last_number() const { return end_ - 1; }

    sim::Time earliest() const { return earliest_; }
    const sim::Timing& timing_at(sim::Time at) const { return history_.outline().timing_at(at); }
    const history::History& history() const { return history_; }

  private:
    const history::History& history_;
    sim::Time earliest_;
    std::uint64_t first_;
    std::uint64_t end_; // the number after the newest event
};

} // namespace why
