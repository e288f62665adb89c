// A range of past events, searched from newest to oldest.
#pragma once

#include <algorithm>
#include <optional>
#include <variant>

#include "raft/history/history.h"
#include "raft/sim/capabilities.h"

namespace why {

class Past {
  public:
    // The events from `earliest` up to and including `last`.
    Past(const history::History& history, sim::Time last, sim::Time earliest)
        : history_(history),
          earliest_(std::min(earliest, last)),
          first_(history.first_event_at(earliest_)),
          end_(history.first_event_at(last + 1)) {}

    bool contains(std::uint64_t number) const { return first_ <= number && number < end_; }

    // The event with this number; nullopt if it is outside this range of time.
    std::optional<history::RecordedEvent> find(std::uint64_t number) const {
        if (!contains(number)) return std::nullopt;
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

    // Calls `visit(mark)` for the user inputs before `number`, newest first, until it returns true. It skips all other
    // events, so it may go back far; it also goes beyond earliest().
    template <class Visitor>
    void scan_inputs_backward(std::uint64_t number, Visitor visit) const {
        const auto& marks = history_.outline().marks();
        auto mark = std::ranges::lower_bound(marks, number, {}, &history::Mark::number);
        while (mark != marks.begin()) {
            --mark;
            if (mark->kind == history::Mark::Kind::ByUser && visit(*mark)) return;
        }
    }

    // Returns false if no input of this kind took effect before `number`, so that nothing it causes needs to be
    // searched for. A search without a result would read the whole run.
    template <class InputType>
    bool may_follow(std::uint64_t number) const {
        bool found = !sim::Capabilities(history_.newest_world()).knows_all_events();
        scan_inputs_backward(number, [&](const history::Mark& mark) {
            found = found || std::holds_alternative<InputType>(mark.input);
            return found;
        });
        return found;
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
