// How a session goes to a moment that has to be found first.
#include <algorithm>
#include <array>

#include "app/session/session.h"
#include "app/text/short_text.h"
#include "raft/core/overloaded.h"
#include "raft/history/event_rows.h"

namespace app {
namespace {

// One frame looks through at most about so many events.
constexpr std::uint64_t kEventsAtOnce = 30'000;

// How far ahead the next row of the event list may be, and how far back the last message.
constexpr sim::Time kNextRowWithin = 60 * sim::kSecond;
constexpr sim::Time kMessageWithin = 60 * sim::kSecond;

// What to say if there is none: `where` is "none" ahead, "earlier" behind.
Notice in_vain(const SearchTarget& target, std::string_view where, sim::Time within) {
    constexpr std::array<std::string_view, sim::kEventKindCount> kKinds{"election", "commit", "role", "fault"};
    std::string what = "condition";
    std::string node;
    if (const auto* kind = std::get_if<sim::EventKind>(&target)) what = kKinds.at(static_cast<std::size_t>(*kind));
    if (const auto* message = std::get_if<MessageTo>(&target)) {
        what = "message";
        node = raft::name_of(message->node);
    }
    if (const auto* applied = std::get_if<RuleApplied>(&target)) {
        what = applied->node ? "rule_at_node" : "rule";
        if (applied->node) node = raft::name_of(*applied->node);
    }
    if (std::holds_alternative<BrokenProperty>(target)) what = "property";
    return {.key = "sought." + std::string(where) + "_" + what,
            .values = {{"time", seconds_text(within, 0)}, {"node", node}}};
}

// The last time before a moment at which it happened; nothing: it did not.
struct Before {
    const sim::History& history;
    sim::Time now;

    std::optional<sim::Time> operator()(sim::EventKind kind) const {
        const auto& all = history.highlights().all();
        for (std::size_t i = history.highlights().first_after(now - 1); i-- > 0;) {
            if (all[i].is(kind)) return all[i].at;
        }
        return std::nullopt;
    }
    std::optional<sim::Time> operator()(const MessageTo& message) const {
        const sim::EventRange events = history.events(std::max<sim::Time>(0, now - kMessageWithin), now - 1);
        for (auto event = events.end(); event != events.begin();) {
            const sim::Record& record = (*--event).record;
            if (record.is(sim::MessageEvent::Kind::Delivered) && record.node == message.node) return record.at;
        }
        return std::nullopt;
    }
    std::optional<sim::Time> operator()(const RuleApplied& by) const {
        const sim::Time last = now == 0 ? -1 : history.rules_at(now - 1).of(by.rule, by.node).last();
        return last < 0 ? std::nullopt : std::optional(last);
    }
};

} // namespace

std::optional<Session::Progress> Session::progress() const {
    if (goal_) return Progress{goal_from_, *goal_, now_, false};
    if (!search_) return std::nullopt;
    return Progress{search_->from(), search_->latest(), search_->at(), true};
}

Session::Result Session::take(const StepAlongRows& step) {
    playing_ = false;
    const sim::Highlights& known = history().highlights();
    if (!step.forward) {
        const auto row = row_before(known, now_, step.unfolded);
        go_to(row ? row->to : 0);
        return {};
    }
    const auto row = row_after(known, now_, step.unfolded);
    if (row && !row->open) {
        go_to(row->to);
        return {};
    }
    // In manual mode nothing goes on by itself: what the user let happen is a step, though it may be worth no row.
    if (world_.config.pace == sim::Pace::ByHand && now_ < history().known_until()) {
        go_to(run_.next_event(place()));
        return {};
    }
    // What is repeated again and again may go on after all that is known: the whole of it is one step.
    const sim::Time from = history().known_until();
    NextRow next{.known = known,
                 .unfolded = step.unfolded,
                 .after = now_,
                 .so_far = row ? std::optional(row->to) : std::nullopt};
    search_ = EventSearch(run_, {shown_, from}, std::move(next), std::min(from + kNextRowWithin, sim::kLatest))
                  .then({.key = "sought.none_row", .values = {{"time", seconds_text(kNextRowWithin, 0)}}});
    search_on();
    return take_news();
}

Session::Result Session::take(const GoOnTo& action) {
    playing_ = false;
    const sim::Time latest = std::min(now_ + action.within, sim::kLatest);
    if (const auto* condition = std::get_if<lesson::Condition>(&action.what)) {
        lesson::Tally nothing;
        nothing.listen_for(*condition);
        if (lesson::holds(*condition, {world_, nothing})) return Notice{.key = "sought.already", .values = {}};
    }
    search_ = EventSearch(run_, place(), action.what, latest)
                  .then(in_vain(action.what, "none", action.within), action.at_once);
    search_on();
    return take_news();
}

Session::Result Session::take(const GoBackTo& action) {
    playing_ = false;
    const std::optional<sim::Time> found = std::visit(Before{history(), now_}, action.what);
    if (!found) {
        const auto target = std::visit([](const auto& what) -> SearchTarget { return what; }, action.what);
        return in_vain(target, "earlier", kMessageWithin);
    }
    go_to(*found);
    return {};
}

// The run stands still until it is found.
void Session::search_on() {
    const EventSearch::Found found = search_->look(kEventsAtOnce);
    if (found == EventSearch::Found::NotYet) return;
    const EventSearch search = std::move(*search_);
    search_.reset();
    if (found == EventSearch::Found::Nowhere) {
        // Nothing at all happens: that says more than that this event does not.
        const bool quiet = search.all_is_quiet() && search.at() == search.from();
        news_ = quiet ? Notice{.key = "keys.why_quiet", .values = {}} : search.in_vain();
    } else if (search.at_once()) {
        go_to(search.at());
    } else {
        halt_ = search.at();
        playing_ = true;
    }
}

} // namespace app
