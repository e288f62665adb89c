// The known events of one branch of a run, from time 0 on, each with its cause, and the data derived from them. Any
// code may read a history; only Run (run.h) adds to it, at its end.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "raft/check/verdict.h"
#include "raft/history/highlights.h"
#include "raft/history/operations.h"
#include "raft/history/outline.h"
#include "raft/history/record.h"
#include "raft/history/role_changes.h"
#include "raft/history/rule_usage.h"
#include "raft/history/stops.h"
#include "raft/sim/cursor.h"

namespace history::inline abi {

// Identifies a branch. Two branches never have the same identity as long as a copy of it exists. The known past of a
// branch never changes, so a value computed from the events up to some time stays valid for this identity.
class Identity {
  public:
    Identity() = default; // of no branch
    static Identity make() {
        Identity identity;
        identity.token_ = std::make_shared<char>();
        return identity;
    }

    friend bool operator==(const Identity& a, const Identity& b) { return a.token_ == b.token_; }

  private:
    std::shared_ptr<char> token_;
};

// A reference to an event in a history. Valid as long as the history.
struct RecordedEvent {
    const Page& page;
    const Record& record;

    std::uint64_t number() const { return page.number_of(record); }
    std::uint64_t cause() const { return page.cause_of(record); } // the number of the event that caused it; 0: none
};

// Returns whether the event is a wrong answer to a client; see LogOrder::is_wrong.
bool is_wrong_answer(const Record& record, const Operations& operations);

// The data derived from the events, updated with each event. Copies share memory.
struct DerivedData {
    explicit DerivedData(const sim::World& start);

    void add(const sim::World& world, const sim::TraceEvent& event, const Page& page);

    Outline outline;
    Operations operations;
    Highlights highlights;
    RoleChanges roles;
    RuleUses rules;
    check::Monitor safety;
    Stops stops;
};

class History;

// Consecutive events. Valid until the history grows.
class EventRange {
  public:
    class Iterator {
      public:
        using iterator_category = std::bidirectional_iterator_tag;
        using value_type = RecordedEvent;
        using difference_type = std::ptrdiff_t;
        using pointer = void;
        using reference = RecordedEvent;

        Iterator() = default;
        Iterator(const History& history, std::uint64_t number);

        RecordedEvent operator*() const { return {*page_, page_->records()[number_ - page_->first_number()]}; }
        Iterator& operator++() { return go_to(number_ + 1); }
        Iterator& operator--() { return go_to(number_ - 1); }
        Iterator operator++(int) { return std::exchange(*this, Iterator(*this).go_to(number_ + 1)); }
        Iterator operator--(int) { return std::exchange(*this, Iterator(*this).go_to(number_ - 1)); }

        friend bool operator==(const Iterator& a, const Iterator& b) { return a.number_ == b.number_; }

      private:
        Iterator& go_to(std::uint64_t number);

        const History* history_ = nullptr;
        const Page* page_ = nullptr; // the page that holds the event; any page for an iterator past the end
        std::uint64_t number_ = 0;
    };

    // The events with numbers from `first` up to, but not including, `end`.
    EventRange(const History& history, std::uint64_t first, std::uint64_t end)
        : begin_(history, first), end_(history, end), size_(end - first) {}

    Iterator begin() const { return begin_; }
    Iterator end() const { return end_; }
    std::uint64_t size() const { return size_; }
    bool empty() const { return size_ == 0; }
    RecordedEvent front() const { return *begin_; }
    RecordedEvent back() const { return *std::prev(end_); }

  private:
    Iterator begin_;
    Iterator end_;
    std::uint64_t size_;
};

class History {
  public:
    // A history without events.
    explicit History(const sim::Config& config);
    History(const History&) = delete;
    History& operator=(const History&) = delete;
    History(History&&) noexcept = default;
    History& operator=(History&&) noexcept = default;
    ~History() = default;

    const Identity& identity() const { return identity_; }

    // Everything up to and including this time is known.
    sim::Time known_until() const { return newest_.now(); }
    // The world at known_until(), and the cursor from which the branch continues.
    const sim::World& newest_world() const { return newest_.world(); }
    const sim::Cursor& newest() const { return newest_; }

    // Events are numbered from 1.
    std::uint64_t event_count() const { return newest_.world().events; }
    RecordedEvent event(std::uint64_t number) const { return *EventRange::Iterator(*this, number); }
    // The number of the first event at or after a time; event_count() + 1 if there is none.
    std::uint64_t first_event_at(sim::Time t) const;
    // The events between two times, both included; none if `to` is before `from`.
    EventRange events(sim::Time from, sim::Time to) const {
        return {*this, first_event_at(from), first_event_at(std::max(from, to + 1))};
    }
    // The time of the last event before `t`; 0: there is none.
    sim::Time event_before(sim::Time t) const;
    // The first position at which this event has happened.
    sim::Position position_of(std::uint64_t number) const {
        return stops().position_of(event(number).record.at, number);
    }

    // Derived from all events.
    const Outline& outline() const { return derived_.outline; }
    const Operations& operations() const { return derived_.operations; }
    const Highlights& highlights() const { return highlights_; }
    const RoleChanges& roles() const { return derived_.roles; }
    const Stops& stops() const { return derived_.stops; }
    // All of it, in the state from which a copy can continue with the next event.
    const DerivedData& derived() const { return derived_; }
    // How often each rule decided something: in total, and up to and including a time.
    const RuleUses& rules() const { return derived_.rules; }
    RuleUses rules_at(sim::Time t) const;
    // Judges the events from `from` up to and including `until`.
    check::Verdict verdict(sim::Time until = sim::kNever, sim::Time from = 0) const {
        return check::verdict_of(derived_.safety, operations().log_order().monitor(), newest_world().config,
                                 {from, until});
    }
    // All violations of safety properties, in the order in which they happened.
    const std::vector<check::Violation>& violations() const { return derived_.safety.violations(); }
    // The wrong steps of an imported trace, including those that are still to come.
    const std::vector<check::StepFinding>& wrong_steps() const { return derived_.safety.steps().wrong_steps; }
    // The first violation of a property up to and including a time; nullptr: there is none.
    const check::Violation* first_violation(check::Property property, sim::Time until) const;
    // The first breach (check::is_breach) of each property, sorted by time.
    std::vector<const check::Violation*> first_violations() const;

    // Complete worlds from which later times can be replayed, a few thousand events apart; the first is at time 0. A
    // keyframe contains everything that was due at its time; inputs at the same time may still follow.
    struct Keyframe {
        sim::Cursor start;
        DerivedData derived; // from all events before the keyframe
        // The events from this keyframe to the next. Read them with page_of(): an unlimited run (run.h) leaves the page
        // empty until then.
        mutable Page page;
    };
    std::size_t keyframe_count() const { return keyframes_.size(); }
    const Keyframe& keyframe(std::size_t i) const { return *keyframes_[i]; }
    // The newest keyframe at or before a time.
    const Keyframe& keyframe_at_or_before(sim::Time t) const;
    // The events from one of this history's keyframes to the next.
    const Page& page_of(const Keyframe& keyframe) const { return page_with(keyframe.page.first_number()); }
    // The number of events that are in memory.
    std::uint64_t stored_event_count() const;

  private:
    friend class Run;
    friend class EventRange::Iterator;

    // A new history that knows what this one knows up to and including `t`. `inputs`: those of the new branch.
    History fork(sim::Time t, const sim::InputSequence& inputs) const;
    // Plays up to `until` and returns true if it got there. Stops early after `max_events` events, and whenever a
    // property is violated, so that nothing after the violation is known yet.
    bool extend(const sim::InputSequence& inputs, sim::Time until, std::uint64_t max_events);
    // Applies an input at the end of what is known.
    void apply_input(const sim::TimedInput& input);
    // From now on, discards each page when it is complete. Call it again after an input was added to the branch.
    void discard_pages(const sim::InputSequence& inputs);

    History(const Keyframe& from, std::vector<std::shared_ptr<Keyframe>> before);
    struct Writer;
    std::uint64_t keyframe_spacing() const;
    void add_keyframe();
    bool continue_long_resume(const sim::InputSequence& inputs, std::uint64_t max_events);
    void finish_recording(std::uint64_t events_before);
    const Page& page_with(std::uint64_t number) const;
    const Page& page_at(std::size_t keyframe) const;

    Identity identity_ = Identity::make();
    std::vector<std::shared_ptr<Keyframe>> keyframes_; // forks share all but the newest one
    sim::Cursor newest_;
    DerivedData derived_;
    Highlights highlights_;      // a copy of derived_.highlights with the last moment finished
    std::uint64_t recorded_ = 0; // events that this history recorded itself rather than inherited
    // The inputs with which discarded pages are replayed; nullopt: all pages are kept.
    std::optional<std::vector<sim::TimedInput>> replay_inputs_;
    bool shares_backlogs_ = false; // see Run::share_long_backlogs

    // The moment after known_until(), while a resumed node catches up over several calls of extend(). It is kept apart,
    // so that no reader sees a part of a moment.
    struct NextMoment {
        sim::Cursor cursor;
        DerivedData derived;
        Page page;
    };
    std::unique_ptr<NextMoment> next_moment_;
};

} // namespace history::inline abi
