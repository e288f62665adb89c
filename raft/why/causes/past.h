// The recorded events of a branch within a range of time, and the searches that all causes are found with.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <variant>

#include "raft/history/replay.h"
#include "raft/history/run.h"
#include "raft/sim/capabilities.h"

namespace why::inline abi {

// A recorded event with access to its details. A search without a result returns the empty event, which has number 0
// and is of no kind, so searches can be chained.
class PastEvent : public history::Record {
  public:
    PastEvent() { kind = kNoKind; }
    explicit PastEvent(const history::RecordedEvent& event)
        : Record(event.record), number(event.number()), cause(event.cause()), page_(&event.page) {}

    explicit operator bool() const { return number != 0; }

    // Returns whether this is a node event of one of the kinds, or of any kind if none is given.
    template <class... Kinds>
    bool is_any(Kinds... kinds) const {
        return kind == Kind::NodeEvent && (sizeof...(kinds) == 0 || (is(kinds) || ...));
    }
    template <class... Kinds>
    bool is_by(raft::NodeId id, Kinds... kinds) const {
        return node == id && is_any(kinds...);
    }

    // Returns whether this event concerns a message of one of the types.
    template <class... Bodies>
    bool carries() const {
        return kind == Kind::Message && ((body == raft::Body(Bodies()).index()) || ...);
    }
    bool is_sending() const { return is(sim::MessageEvent::Kind::Sent); }
    bool is_delivery() const { return is(sim::MessageEvent::Kind::Delivered); }
    bool is_delivery_between_nodes() const { return is_delivery() && node < raft::kMaxNodes && peer < raft::kMaxNodes; }
    bool is_loss() const { return is(sim::MessageEvent::Kind::Lost); }
    bool is_lost_by(sim::LostBy reason) const { return is_loss() && page_->lost_by(*this) == reason; }
    bool is_election_timeout() const {
        return kind == Kind::Timer && static_cast<raft::Timer>(subkind) == raft::Timer::Election;
    }

    // Each of these requires an event of the matching kind.
    raft::NodeEvent node_event() const { return page_->node_event_of(*this); }
    std::optional<std::uint64_t> fact(raft::Fact name) const { return value_of(node_event().reason, name); }
    sim::ClientEvent client_event() const { return page_->client_event_of(*this); }
    sim::MessageId message() const { return page_->message_of(*this); }
    sim::Time due() const { return page_->due_of(*this); }
    const sim::Input& input() const { return page_->input_of(*this); }
    const sim::UnsavedState& unsaved_state() const { return page_->unsaved_state_of(*this); }

    std::uint64_t number = 0;
    std::uint64_t cause = 0; // the number of its recorded cause, or 0

  private:
    static constexpr Kind kNoKind{0xFF};

    const history::Page* page_ = nullptr;
};

class Past {
  public:
    // The events from `earliest` up to and including `last`.
    Past(const history::Run& run, history::BranchTime last, sim::Time earliest)
        : run_(run),
          branch_(last.branch),
          history_(run.history(last.branch)),
          earliest_(std::min(earliest, last.at)),
          first_(history_.first_event_at(earliest_)),
          first_searched_(first_),
          end_(history_.first_event_at(last.at + 1)) {}

    // Makes this event the oldest for everything that reads or replays the events one by one. find() and
    // newest_input() still reach older events, because their time does not grow with the distance.
    void limit_searches(std::uint64_t first) {
        if (first <= first_searched_) return;
        first_searched_ = first;
        // The rest of that event's moment is not replayed, because it may be a long resume.
        earliest_ = std::min(history_.event(first).record.at + 1, history_.event(end_ - 1).record.at);
    }

    const history::Run& run() const { return run_; }
    history::BranchId branch() const { return branch_; }
    const history::History& history() const { return history_; }
    sim::Capabilities capabilities() const { return sim::Capabilities(run_.config()); }
    bool has_extension(raft::Rule rule) const { return run_.config().options.extensions.contains(rule); }
    sim::Time earliest() const { return earliest_; }
    const sim::Timing& timing_at(sim::Time at) const { return history_.outline().timing_at(at); }
    sim::Range election_timeouts_at(sim::Time at) const { return history_.outline().election_timeouts_at(at); }
    sim::Cursor replay(sim::Time at) const { return history::replay(run_, {branch_, at}); }
    sim::Cursor replay_before(sim::Time at) const { return history::replay_before(run_, {branch_, at}); }

    bool contains(std::uint64_t number) const { return first_ <= number && number < end_; }
    PastEvent find(std::uint64_t number) const {
        return contains(number) ? PastEvent(history_.event(number)) : PastEvent();
    }
    PastEvent cause_of(const PastEvent& event) const { return find(event.cause); }

    // Returns the events with numbers between `after` and `before`, both excluded, oldest first.
    history::EventRange between(std::uint64_t after, std::uint64_t before) const {
        const std::uint64_t end = std::clamp(before, first_searched_, end_);
        return {history_, std::clamp(after + 1, first_searched_, end), end};
    }

    // Returns the oldest event between `after` and `before` that satisfies `matches`.
    template <class Matches>
    PastEvent oldest(std::uint64_t after, std::uint64_t before, Matches matches) const {
        for (const history::RecordedEvent recorded : between(after, before)) {
            if (const PastEvent event(recorded); matches(event)) return event;
        }
        return {};
    }

    // Returns the newest event before `before` that satisfies `matches`, which is called for the newest event first.
    template <class Matches>
    PastEvent newest(std::uint64_t before, Matches matches) const {
        const history::EventRange events = between(0, before);
        for (auto next = events.end(); next != events.begin();) {
            if (const PastEvent event(*--next); matches(event)) return event;
        }
        return {};
    }

    // Like newest(), but gives up at the first event that satisfies `ends_search` without being a match.
    template <class Matches, class EndsSearch>
    PastEvent newest(std::uint64_t before, Matches matches, EndsSearch ends_search) const {
        const PastEvent found = newest(before, [&](const PastEvent& e) { return matches(e) || ends_search(e); });
        return found && matches(found) ? found : PastEvent();
    }

    // Returns the node's newest event of one of the kinds.
    template <class... Kinds>
    PastEvent newest_by(raft::NodeId node, std::uint64_t before, Kinds... kinds) const {
        return newest(before, [=](const PastEvent& event) { return event.is_by(node, kinds...); });
    }

    // Like newest(), for user inputs. It skips all other events, so it is fast even if it has to go back far.
    template <class Matches>
    PastEvent newest_input(std::uint64_t before, Matches matches) const {
        const auto ends_search = [&](const history::Mark& mark) { return !contains(mark.number) || matches(mark); };
        return find(newest_mark(before, ends_search));
    }

    // Returns false if no input of this kind took effect before `before`, not even before earliest(). This saves
    // searches for its effects, which would read the whole run.
    template <class InputType>
    bool may_have_input(std::uint64_t before) const {
        const auto matches = [](const history::Mark& mark) { return std::holds_alternative<InputType>(mark.input); };
        return !capabilities().knows_all_events() || newest_mark(before, matches) != 0;
    }

    std::uint64_t end() const { return end_; } // the number after that of the newest event

  private:
    template <class Matches>
    std::uint64_t newest_mark(std::uint64_t before, Matches matches) const {
        const auto& marks = history_.outline().marks();
        for (auto mark = std::ranges::lower_bound(marks, before, {}, &history::Mark::number); mark != marks.begin();) {
            if ((--mark)->kind == history::Mark::Kind::ByUser && matches(*mark)) return mark->number;
        }
        return 0;
    }

    const history::Run& run_;
    history::BranchId branch_;
    const history::History& history_;
    sim::Time earliest_;
    std::uint64_t first_;
    std::uint64_t first_searched_;
    std::uint64_t end_;
};

} // namespace why::inline abi
