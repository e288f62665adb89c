#include "raft/history/history.h"

#include <algorithm>
#include <cassert>

namespace sim {
namespace {

// Events between two keyframes. Replaying them takes about a millisecond.
constexpr std::uint64_t kSpacing = 4096;

} // namespace

Derived::Derived(const World& start)
    : outline(start), highlights(start), rules(start.node_count()), rule_reader(start.config), safety(start) {}

void Derived::take(const World& world, const TraceEvent& event, const Page& page) {
    const Record& record = page.records().back();
    outline.take(world, event);
    operations.take(event);
    highlights.take(world, page, record);
    roles.take(page, record);
    if (record.kind == Record::Kind::Deed) rules.add(record.node, record.at, rule_reader.read(page, record));
    safety.look(world, event);
}

// Listens to the world and records each event.
struct History::Writer {
    History& history;

    void operator()(const World& world, const TraceEvent& event) const {
        Page& page = history.keyframes_.back()->page;
        page.write(world, event);
        history.derived_.take(world, event, page);
    }
};

EventRange::Iterator::Iterator(const History& history, std::uint64_t number)
    : history_(&history), page_(&history.page_with(number)), number_(number) {}

EventRange::Iterator& EventRange::Iterator::go_to(std::uint64_t number) {
    number_ = number;
    if (number - page_->first_number() >= page_->size()) page_ = &history_->page_with(number);
    return *this;
}

History::History(const Config& config) : History({Cursor(config), Derived(make_world(config)), Page()}, {}) {}

History::History(const Keyframe& from, std::vector<std::shared_ptr<Keyframe>> before)
    : keyframes_(std::move(before)), newest_(from.start), derived_(from.derived), highlights_(from.derived.highlights) {
    add_keyframe();
}

void History::add_keyframe() {
    Page page(event_count() + 1);
    if (!keyframes_.empty()) {
        Page& before = keyframes_.back()->page;
        before.shrink_to_fit();
        page.reserve_like(before);
    }
    keyframes_.push_back(std::make_shared<Keyframe>(Keyframe{newest_, derived_, std::move(page)}));
}

History History::fork(Time t, const Line& inputs) const {
    assert(t <= known_until());
    const auto after = std::ranges::upper_bound(keyframes_, t, {}, [](const auto& one) { return one->start.now(); });
    const auto last = std::prev(after);
    History other(**last, {keyframes_.begin(), last});
    while (!other.play_on(inputs.until(t), t, ~std::uint64_t{0})) {
    }
    return other;
}

bool History::play_on(const Line& inputs, Time until, std::uint64_t most) {
    if (until < known_until()) return true;
    // If a rule is off, a property may break at any time, so play from event to event.
    const bool careful = !newest_world().config.options.switched_off.empty();
    const std::uint64_t before = event_count();
    const std::size_t violations_before = violations().size();
    bool reached = false;
    while (!reached && event_count() - before < most && violations().size() == violations_before) {
        Writer writer{*this};
        const std::size_t written = keyframes_.back()->page.size();
        const std::uint64_t room = written < kSpacing ? kSpacing - written : 1;
        const Time to = careful ? std::clamp(newest_.next(inputs), known_until(), until) : until;
        reached = newest_.play_some(inputs, to, room, writer) && to == until;
        const Keyframe& keyframe = *keyframes_.back();
        if (keyframe.page.size() >= kSpacing && known_until() > keyframe.start.now()) add_keyframe();
    }
    close(before);
    return reached;
}

void History::take(const TimedInput& input) {
    const std::uint64_t before = event_count();
    Writer writer{*this};
    newest_.take(input, writer);
    close(before);
}

void History::close(std::uint64_t events_before) {
    recorded_ += event_count() - events_before;
    highlights_ = derived_.highlights;
    highlights_.close();
}

const History::Keyframe& History::keyframe_before(Time t) const {
    const auto after = std::ranges::upper_bound(keyframes_, t, {}, [](const auto& one) { return one->start.now(); });
    return **std::prev(after);
}

const Page& History::page_with(std::uint64_t number) const {
    const auto first = [](const auto& one) { return one->page.first_number(); };
    const auto after = std::ranges::upper_bound(keyframes_, number, {}, first);
    assert(after != keyframes_.begin());
    return (*std::prev(after))->page;
}

std::uint64_t History::first_event_at(Time t) const {
    // A keyframe at time t may come after some events at t: start with the one before it.
    auto keyframe = std::ranges::lower_bound(keyframes_, t, {}, [](const auto& one) { return one->start.now(); });
    if (keyframe != keyframes_.begin()) --keyframe;
    const Page& page = (*keyframe)->page;
    const auto records = page.records();
    const auto first = std::ranges::lower_bound(records, t, {}, &Record::at);
    return page.first_number() + static_cast<std::uint64_t>(first - records.begin());
}

Time History::event_before(Time t) const {
    const std::uint64_t next = first_event_at(t);
    return next <= 1 ? 0 : event(next - 1).record.at;
}

RuleUses History::rules_at(Time t) const {
    if (t >= known_until()) return derived_.rules;
    const Keyframe& keyframe = keyframe_before(t);
    RuleUses uses = keyframe.derived.rules;
    RuleReader reader = keyframe.derived.rule_reader;
    for (const Record& record : keyframe.page.records()) {
        if (record.at > t) break;
        if (record.kind == Record::Kind::Deed) uses.add(record.node, record.at, reader.read(keyframe.page, record));
    }
    return uses;
}

const check::Violation* History::first_violation(check::Property property, Time until) const {
    const auto found = std::ranges::find(violations(), property, &check::Violation::property);
    return found == violations().end() || found->at > until ? nullptr : &*found;
}

std::vector<const check::Violation*> History::first_violations() const {
    std::vector<const check::Violation*> first;
    const bool is_told = static_cast<bool>(newest_world().config.told);
    for (const check::Violation& violation : violations()) {
        const bool of_figure3 = static_cast<std::size_t>(violation.property) < check::kFigure3;
        if ((of_figure3 || is_told) && first_violation(violation.property, kNever) == &violation)
            first.push_back(&violation);
    }
    return first;
}

} // namespace sim
