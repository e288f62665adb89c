#include "app/session/event_search.h"

#include <algorithm>
#include <type_traits>

#include "raft/core/overloaded.h"
#include "raft/history/replay.h"

namespace app {
namespace {

// A row of steps that are alike is over when so much time has passed without another one.
constexpr sim::Time kTogether = sim::kSecond;

// Of a page for what is looked through: it is not kept.
constexpr std::size_t kMostRecords = 4'000;

} // namespace

void EventSearch::OfRows::operator()(const sim::World& world, const sim::TraceEvent& event) {
    if (page == nullptr || page->size() >= kMostRecords) page = std::make_unique<sim::Page>(event.number);
    page->write(world, event);
    row.known.take(world, *page, page->records().back());
}

std::optional<sim::Time> EventSearch::OfRows::come(const sim::World& world, sim::Time) {
    sim::Highlights& seen = row.known;
    seen.close();
    if (kind) {
        const bool now = !seen.all().empty() && seen.all().back().at == world.now && seen.all().back().is(*kind);
        return now ? std::optional(world.now) : std::nullopt;
    }
    const std::optional<sim::EventRow> next = sim::row_after(seen, row.after, row.unfolded);
    if (!next) return std::nullopt;
    if (next->open) { // what is repeated again and again is whole when something else happens
        if (!row.so_far && next->from > row.after) row.so_far = next->to;
        return std::nullopt;
    }
    const bool alone =
        next->count == 0 || next->part_of_row || seen.all()[next->first].alike == sim::SimilarStep::Nothing;
    const bool over = alone || sim::row_after(seen, next->to, row.unfolded) || world.now - next->to >= kTogether ||
                      sim::next_due(world) == sim::kNever;
    return over ? std::optional(next->to) : std::nullopt;
}

void EventSearch::OfMessages::operator()(const sim::World&, const sim::TraceEvent& event) {
    const auto* message = std::get_if<sim::MessageEvent>(&event.what);
    if (message != nullptr && message->kind == sim::MessageEvent::Kind::Delivered && event.node == to) arrived = true;
}

std::optional<sim::Time> EventSearch::OfMessages::come(const sim::World& world, sim::Time) {
    return arrived ? std::optional(world.now) : std::nullopt;
}

// All that is judged is read, for a step judges each rule once.
void EventSearch::OfRules::operator()(const sim::World&, const sim::TraceEvent& event) {
    const auto* acted = std::get_if<sim::NodeActed>(&event.what);
    if (acted == nullptr) return;
    const sim::JudgedRules rules = reader.read(event.node, event.cause, *acted);
    if (rules.all().contains(by.rule) && event.node == by.node.value_or(event.node)) judged = true;
}

std::optional<sim::Time> EventSearch::OfRules::come(const sim::World& world, sim::Time) {
    return judged ? std::optional(world.now) : std::nullopt;
}

std::optional<sim::Time> EventSearch::OfSafety::come(const sim::World& world, sim::Time from) const {
    for (const check::Violation& violation : monitor.violations()) {
        const bool of_figure3 = static_cast<std::size_t>(violation.property) < check::kFigure3;
        if ((of_figure3 || world.config.told) && violation.at > from) return violation.at;
    }
    return std::nullopt;
}

std::optional<sim::Time> EventSearch::OfCondition::come(const sim::World& world, sim::Time) const {
    return lesson::holds(condition, {world, happened}) ? std::optional(world.now) : std::nullopt;
}

EventSearch::Watch EventSearch::watch_for(const SearchTarget& target, const sim::World& beginning,
                                          const sim::World& world) {
    return std::visit(raft::Overloaded{
                          [&](sim::EventKind kind) -> Watch {
                              return OfRows{.row = {.known = sim::Highlights(world), .unfolded = {}}, .kind = kind};
                          },
                          [](const MessageTo& message) -> Watch { return OfMessages{message.node}; },
                          [](const RuleApplied& by) -> Watch { return OfRules{by}; },
                          [&](const BrokenProperty&) -> Watch { return OfSafety{check::Monitor(beginning)}; },
                          [](const lesson::Condition& condition) -> Watch {
                              OfCondition watch{condition};
                              watch.happened.listen_for(condition);
                              return watch;
                          },
                      },
                      target);
}

EventSearch::EventSearch(const sim::Run& run, sim::Place from, const SearchTarget& target, sim::Time latest)
    : EventSearch(run, from, watch_for(target, sim::make_world(run.config()), sim::replay(run, from).world()), latest,
                  std::holds_alternative<BrokenProperty>(target)) {}

EventSearch::EventSearch(const sim::Run& run, sim::Place from, NextRow row, sim::Time latest)
    : EventSearch(run, from, OfRows{.row = std::move(row)}, latest, false) {}

// What safety rests on is remembered from the beginning on.
EventSearch::EventSearch(const sim::Run& run, sim::Place from, Watch watch, sim::Time latest, bool from_beginning)
    : inputs_(run.line(from.branch).to_vector()),
      cursor_(from_beginning ? sim::Cursor(run.config()) : run.history(from.branch).keyframe_before(from.at).start),
      watch_(std::move(watch)),
      from_(from.at),
      latest_(latest),
      at_(from.at) {
    if (auto* rules = std::get_if<OfRules>(&watch_)) { // which rules an event names can depend on earlier ones
        rules->reader = run.history(from.branch).keyframe_before(from.at).derived.rule_reader;
        cursor_.play(sim::Line(inputs_), from.at, sim::Listener(*rules));
        rules->judged = false;
    } else if (!from_beginning) {
        cursor_.play(sim::Line(inputs_), from.at);
    }
}

EventSearch::Found EventSearch::look(std::uint64_t events) {
    const sim::Line line(inputs_);
    const std::uint64_t before = cursor_.world().events;
    return std::visit(
        [&](auto& watch) {
            while (cursor_.world().events - before < events) {
                const sim::Time next = cursor_.next(line);
                quiet_ = next == sim::kNever;
                if (next > latest_) {
                    if constexpr (std::is_same_v<std::remove_cvref_t<decltype(watch)>, OfRows>) {
                        if (watch.row.so_far) at_ = *watch.row.so_far;
                        if (watch.row.so_far) return Found::There;
                    }
                    return Found::Nowhere;
                }
                cursor_.play(line, next, sim::Listener(watch));
                at_ = std::max(from_, next);
                if (next <= from_) continue;
                if (const std::optional<sim::Time> come = watch.come(cursor_.world(), from_)) {
                    at_ = *come;
                    return Found::There;
                }
            }
            return Found::NotYet;
        },
        watch_);
}

} // namespace app
