#include "raft/history/history.h"

#include <algorithm>
#include <cassert>

#include "raft/sim/initial_state.h"

namespace history::inline abi {
namespace {

// Events between two keyframes. Replaying them takes about a millisecond.
constexpr std::uint64_t kKeyframeSpacing = 4096;

// Where pages are discarded, keyframes take much of the remaining memory. They are then at least this fraction of all
// events so far apart, so that their number grows only logarithmically.
constexpr std::uint64_t kSparseKeyframes = 512;

} // namespace

bool is_wrong_answer(const Record& record, const Operations& operations) {
    return record.kind == Record::Kind::Client &&
           static_cast<sim::ClientEvent::Kind>(record.subkind) == sim::ClientEvent::Kind::Done &&
           operations.log_order().is_wrong(record.client, record.at);
}

DerivedData::DerivedData(const sim::World& start)
    : outline(start),
      highlights(start),
      roles(sim::initial_leaders(start.config)),
      rules(start.node_count()),
      safety(start),
      stops(sim::initial_leaders(start.config)) {}

void DerivedData::add(const sim::World& world, const sim::TraceEvent& event, const Page& page) {
    const Record& record = page.records().back();
    outline.add(world, event);
    operations.add(world, event);
    const bool is_wrong = is_wrong_answer(record, operations);
    highlights.add(world, page, record, is_wrong);
    stops.add(world, page, record, is_wrong);
    roles.add(page, record);
    if (record.kind == Record::Kind::NodeEvent) rules.add(record.node, record.at, judged_rules(page, record));
    const std::size_t violations_before = safety.violations().size();
    safety.observe(world, event);
    const bool is_wrong_step =
        std::ranges::count(safety.steps().wrong_steps, event.number, &check::StepFinding::event) > 0;
    if (safety.violations().size() > violations_before || is_wrong_step) stops.add_violation(record.at, event.number);
}

// Listens to the world and records each event.
struct History::Writer {
    History& history;

    void operator()(const sim::World& world, const sim::TraceEvent& event) const {
        Page& page = history.keyframes_.back()->page;
        page.write(world, event);
        history.derived_.add(world, event, page);
    }
};

EventRange::Iterator::Iterator(const History& history, std::uint64_t number)
    : history_(&history), page_(&history.page_with(number)), number_(number) {}

EventRange::Iterator& EventRange::Iterator::go_to(std::uint64_t number) {
    number_ = number;
    if (number - page_->first_number() >= page_->size()) page_ = &history_->page_with(number);
    return *this;
}

History::History(const sim::Config& config)
    : History({sim::Cursor(config), DerivedData(sim::make_world(config)), Page()}, {}) {}

History::History(const Keyframe& from, std::vector<std::shared_ptr<Keyframe>> before)
    : keyframes_(std::move(before)), newest_(from.start), derived_(from.derived), highlights_(from.derived.highlights) {
    add_keyframe();
}

void History::discard_pages(const sim::InputSequence& inputs) {
    if (!replay_inputs_ || replay_inputs_->size() != inputs.size()) replay_inputs_ = inputs.to_vector();
}

std::uint64_t History::keyframe_spacing() const {
    // Each keyframe copies the messages that are in flight or in a backlog's unshared part, so evenly spaced ones would
    // take quadratic memory.
    const sim::World& start = keyframes_.back()->start.world();
    std::uint64_t copied = shares_backlogs_ ? start.network.in_flight_count() / 2 : 0;
    for (const sim::Server& server : start.servers)
        copied += server.backlog.unshared_size();
    const std::uint64_t spacing = std::max(kKeyframeSpacing, copied);
    const std::uint64_t events_before = start.events;
    return replay_inputs_ ? std::max(spacing, events_before / kSparseKeyframes) : spacing;
}

void History::add_keyframe() {
    if (shares_backlogs_) newest_.share_long_backlogs();
    Page page(event_count() + 1);
    if (!keyframes_.empty()) {
        Page& before = keyframes_.back()->page;
        page.reserve_like(before);
        if (replay_inputs_) before = Page(before.first_number());
        before.shrink_to_fit();
    }
    keyframes_.push_back(std::make_shared<Keyframe>(Keyframe{newest_, derived_, std::move(page)}));
}

History History::fork(sim::Time t, const sim::InputSequence& inputs) const {
    assert(t <= known_until());
    const auto after =
        std::ranges::upper_bound(keyframes_, t, {}, [](const auto& frame) { return frame->start.now(); });
    const auto last = std::prev(after);
    History other(**last, {keyframes_.begin(), last});
    other.shares_backlogs_ = shares_backlogs_;
    if (replay_inputs_) other.discard_pages(inputs);
    while (!other.extend(inputs.until(t), t, ~std::uint64_t{0})) {
    }
    return other;
}

bool History::extend(const sim::InputSequence& inputs, sim::Time until, std::uint64_t max_events) {
    if (until < known_until()) return true;
    if (replay_inputs_) discard_pages(inputs); // the branch may have new inputs
    // In a flawed cluster a property may be violated at any time, so play one event at a time.
    const bool single_step = !newest_world().config.options.is_correct_raft();
    const std::uint64_t before = event_count();
    const std::size_t violations_before = violations().size();
    bool reached = false;
    while (!reached && event_count() - before < max_events && violations().size() == violations_before) {
        const sim::Time resume = newest_.next_long_resume(inputs, until);
        if (resume == known_until() + 1 && newest_.next_time(inputs) == resume) {
            if (!continue_long_resume(inputs, max_events)) break;
            reached = known_until() == until;
            continue;
        }
        Writer writer{*this};
        const std::size_t written = keyframes_.back()->page.size();
        const std::uint64_t spacing = keyframe_spacing();
        const std::uint64_t space = written < spacing ? spacing - written : 1;
        const sim::Time to =
            std::clamp(std::min(single_step ? newest_.next_time(inputs) : until, resume - 1), known_until(), until);
        newest_.play_some(inputs, to, shares_backlogs_ ? std::min(space, kKeyframeSpacing) : space, writer);
        // Two kinds of resume are not caught above, and are played at once: one at known_until() itself, and one of
        // kTheLeader if that meant another node when this pass of the loop began.
        if (newest_.is_catching_up()) newest_.play(inputs, known_until(), writer);
        reached = known_until() == until;
        const Keyframe& keyframe = *keyframes_.back();
        if (keyframe.page.size() >= spacing && known_until() > keyframe.start.now()) add_keyframe();
    }
    finish_recording(before);
    return reached;
}

// Returns whether the moment is complete, and has become known. It then lies between two keyframes, so that no other
// time is replayed through it.
bool History::continue_long_resume(const sim::InputSequence& inputs, std::uint64_t max_events) {
    if (!next_moment_)
        next_moment_ = std::make_unique<NextMoment>(NextMoment{newest_, derived_, Page(event_count() + 1)});
    NextMoment& moment = *next_moment_;
    const auto write = [&](const sim::World& world, const sim::TraceEvent& event) {
        moment.page.write(world, event);
        moment.derived.add(world, event, moment.page);
    };
    if (!moment.cursor.play_some(inputs, known_until() + 1, max_events, write)) return false;
    if (keyframes_.back()->page.size() > 0) add_keyframe();
    keyframes_.back()->page = std::move(moment.page);
    newest_ = std::move(moment.cursor);
    derived_ = std::move(moment.derived);
    next_moment_.reset();
    add_keyframe();
    return true;
}

void History::apply_input(const sim::TimedInput& input) {
    assert(!next_moment_);
    const std::uint64_t before = event_count();
    Writer writer{*this};
    newest_.apply_next(input, writer);
    finish_recording(before);
}

void History::finish_recording(std::uint64_t events_before) {
    recorded_ += event_count() - events_before;
    highlights_ = derived_.highlights;
    highlights_.finish_moment();
}

const History::Keyframe& History::keyframe_at_or_before(sim::Time t) const {
    const auto after =
        std::ranges::upper_bound(keyframes_, t, {}, [](const auto& frame) { return frame->start.now(); });
    return **std::prev(after);
}

const Page& History::page_with(std::uint64_t number) const {
    const auto first = [](const auto& frame) { return frame->page.first_number(); };
    const auto after = std::ranges::upper_bound(keyframes_, number, {}, first);
    assert(after != keyframes_.begin());
    return page_at(static_cast<std::size_t>(after - keyframes_.begin()) - 1);
}

const Page& History::page_at(std::size_t keyframe) const {
    Page& page = keyframes_[keyframe]->page;
    const bool discarded = page.size() == 0 && keyframe + 1 < keyframes_.size();
    if (!discarded) return page;
    const sim::Cursor& end = keyframes_[keyframe + 1]->start;
    sim::Cursor cursor = keyframes_[keyframe]->start;
    const auto write = [&](const sim::World& world, const sim::TraceEvent& event) { page.write(world, event); };
    cursor.play(sim::InputSequence(*replay_inputs_).first(end.inputs_applied()), end.now(), sim::Listener(write));
    assert(cursor.world().events == end.world().events);
    page.shrink_to_fit();
    return page;
}

std::uint64_t History::stored_event_count() const {
    std::uint64_t count = 0;
    for (const auto& keyframe : keyframes_)
        count += keyframe->page.size();
    return count;
}

std::uint64_t History::first_event_at(sim::Time t) const {
    // A keyframe at time t may come after some events at t: start with the one before it.
    auto keyframe = std::ranges::lower_bound(keyframes_, t, {}, [](const auto& frame) { return frame->start.now(); });
    if (keyframe != keyframes_.begin()) --keyframe;
    const Page& page = page_at(static_cast<std::size_t>(keyframe - keyframes_.begin()));
    const auto records = page.records();
    const auto first = std::ranges::lower_bound(records, t, {}, &Record::at);
    return page.first_number() + static_cast<std::uint64_t>(first - records.begin());
}

sim::Time History::event_before(sim::Time t) const {
    const std::uint64_t next = first_event_at(t);
    return next <= 1 ? 0 : event(next - 1).record.at;
}

RuleUses History::rules_at(sim::Time t) const {
    if (t >= known_until()) return derived_.rules;
    const Keyframe& keyframe = keyframe_at_or_before(t);
    RuleUses uses = keyframe.derived.rules;
    const Page& page = page_of(keyframe);
    for (const Record& record : page.records()) {
        if (record.at > t) break;
        if (record.kind == Record::Kind::NodeEvent) uses.add(record.node, record.at, judged_rules(page, record));
    }
    return uses;
}

const check::Violation* History::first_violation(check::Property property, sim::Time until) const {
    const auto found = std::ranges::find(violations(), property, &check::Violation::property);
    return found == violations().end() || found->at > until ? nullptr : &*found;
}

std::vector<const check::Violation*> History::first_violations() const {
    std::vector<const check::Violation*> first;
    for (const check::Violation& violation : violations()) {
        if (check::is_breach(violation, newest_world().config) &&
            first_violation(violation.property, sim::kNever) == &violation)
            first.push_back(&violation);
    }
    return first;
}

} // namespace history::inline abi
