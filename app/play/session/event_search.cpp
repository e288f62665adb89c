#include "app/play/session/event_search.h"

#include <algorithm>
#include <type_traits>
#include <utility>

#include "app/play/code/coverage.h"
#include "app/play/code/line_search.h"
#include "app/play/session/request_form.h"
#include "raft/core/reflection.h"
#include "raft/history/replay.h"
#include "raft/lesson/condition_json.h"
#include "raft/sim/input_group.h"

namespace app {
namespace {

// The search discards its scratch page when it holds this many records.
constexpr std::size_t kMaxRecords = 4'000;

bool is_of_kind(history::EventKind kind, const history::RecordedEvent& event) {
    using enum raft::NodeEventKind;
    const auto& [page, record] = event;
    const bool is_input = record.kind == history::Record::Kind::Input;
    switch (kind) {
        case history::EventKind::Election: return record.is(StartsElection);
        case history::EventKind::Commit: return record.is(Commits);
        case history::EventKind::RoleChange:
            if (is_input) return sim::traits_of(page.input_of(record)).acts_on == sim::ActsOn::Process;
            return record.is(StartsElection) || record.is(BecomesLeader) || record.is(StepsDown);
        case history::EventKind::Fault: return is_input && !record.is_input<sim::Request>();
    }
    return false;
}

bool is_match(const SearchTarget& target, const history::RecordedEvent& event) {
    const history::Record& record = event.record;
    if (const auto* kind = std::get_if<history::EventKind>(&target)) return is_of_kind(*kind, event);
    if (const auto* message = std::get_if<MessageTo>(&target))
        return record.is(sim::MessageEvent::Kind::Delivered) && record.node == message->node;
    const auto* applied = std::get_if<RuleApplied>(&target);
    return applied != nullptr && record.kind == history::Record::Kind::NodeEvent &&
           applied->node.value_or(record.node) == record.node &&
           history::judged_rules(event.page, record).all().contains(applied->rule);
}

} // namespace

std::vector<sim::Position> positions_of_matches(const SearchTarget& target, const history::Run& run,
                                                history::BranchTime time) {
    const history::History& history = run.history(time.branch);
    const sim::Time at = time.at;
    std::vector<sim::Position> positions;
    if (history.stops().actions_at(at) == 0) return positions;
    if (const auto* line = std::get_if<LineExecuted>(&target)) {
        for (const NodeStep& step : steps_between(run, time.branch, {at, at})) {
            if (executes_line(*line->library, step, line->id)) positions.push_back(history.position_of(step.cause));
        }
        return positions;
    }
    for (const history::RecordedEvent& event : history.events(at, at)) {
        if (is_match(target, event)) positions.push_back(history.position_of(event.number()));
    }
    return positions;
}

void EventSearch::HighlightWatch::operator()(const sim::World& world, const sim::TraceEvent& event) {
    if (page == nullptr || page->size() >= kMaxRecords) page = std::make_unique<history::Page>(event.number);
    page->write(world, event);
    highlights.add(world, *page, page->records().back());
}

std::optional<sim::Time> EventSearch::HighlightWatch::match_time(const sim::World& world, sim::Time) {
    highlights.finish_moment();
    const bool matches =
        !highlights.all().empty() && highlights.all().back().at == world.now && highlights.all().back().is(kind);
    return matches ? std::optional(world.now) : std::nullopt;
}

void EventSearch::MessageWatch::operator()(const sim::World&, const sim::TraceEvent& event) {
    const auto* message = std::get_if<sim::MessageEvent>(&event.payload);
    if (message != nullptr && message->kind == sim::MessageEvent::Kind::Delivered && event.node == to) arrived = true;
}

std::optional<sim::Time> EventSearch::MessageWatch::match_time(const sim::World& world, sim::Time) {
    return arrived ? std::optional(world.now) : std::nullopt;
}

void EventSearch::RuleWatch::operator()(const sim::World&, const sim::TraceEvent& event) {
    const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
    if (acted == nullptr) return;
    const history::JudgedRules rules = history::judged_rules(*acted);
    const bool is_at_wanted_node = !target.node || event.node == *target.node;
    if (rules.all().contains(target.rule) && is_at_wanted_node) applied = true;
}

std::optional<sim::Time> EventSearch::RuleWatch::match_time(const sim::World& world, sim::Time) {
    return applied ? std::optional(world.now) : std::nullopt;
}

std::optional<sim::Time> EventSearch::SafetyWatch::match_time(const sim::World&, sim::Time from) const {
    const check::Verdict verdict = judge.verdict(from + 1);
    if (!verdict.is_broken()) return std::nullopt;
    sim::Time at = verdict.wrong_answer ? verdict.wrong_answer->at : sim::kNever;
    if (!verdict.breaches.empty()) at = verdict.breaches.front().at;
    return verdict.steps.wrong_steps.empty() ? at : std::min(at, verdict.steps.wrong_steps.front().at);
}

std::optional<sim::Time> EventSearch::ConditionWatch::match_time(const sim::World& world, sim::Time) const {
    return lesson::holds(condition, {world, counter}) ? std::optional(world.now) : std::nullopt;
}

std::optional<sim::Time> EventSearch::LineWatch::match_time(const sim::World& world, sim::Time) const {
    return seen->execution ? std::optional(world.now) : std::nullopt;
}

bool EventSearch::has_passed_outside_step() const {
    const auto* line = std::get_if<LineWatch>(&watch_);
    return line != nullptr && line->seen->outside_step;
}

EventSearch::Watch EventSearch::watch_for(const SearchTarget& target, const sim::World& initial,
                                          const sim::World& world) {
    return std::visit(raft::Overloaded{
                          [&](history::EventKind kind) -> Watch {
                              return HighlightWatch{history::Highlights(world), kind};
                          },
                          [](const MessageTo& message) -> Watch { return MessageWatch{message.node}; },
                          [](const RuleApplied& applied) -> Watch { return RuleWatch{applied}; },
                          [&](const PropertyViolated&) -> Watch { return SafetyWatch{check::Judge(initial)}; },
                          [](const lesson::Condition& condition) -> Watch {
                              ConditionWatch watch{condition};
                              watch.counter.listen_for(condition);
                              return watch;
                          },
                          [&](const LineExecuted& line) -> Watch {
                              const auto seen = std::make_shared<LineWatch::Seen>();
                              const auto check = [seen, line](NodeStep&& step) {
                                  if (executes_line(*line.library, step, line.id)) seen->execution = true;
                                  if (outside_of(line.library->listing_for(step.after.options), step))
                                      seen->outside_step = true;
                              };
                              return LineWatch{seen, StepRecorder(world, check)};
                          },
                      },
                      target);
}

EventSearch::EventSearch(const history::Run& run, history::BranchTime from, const SearchTarget& target,
                         sim::Time latest)
    : target_(target),
      inputs_(run.inputs(from.branch).to_vector()),
      cursor_(history::replay(run, from)),
      watch_(watch_for(target, sim::make_world(run.config()), cursor_.world())),
      from_(from.at),
      latest_(latest),
      at_(from.at) {
    // The check of the safety properties must also see the events before `from`.
    if (std::holds_alternative<PropertyViolated>(target)) cursor_ = sim::Cursor(run.config());
}

EventSearch::Status EventSearch::advance(std::uint64_t events) {
    return std::visit([&](auto& watch) { return advance_with(watch, events); }, watch_);
}

template <class AnyWatch>
EventSearch::Status EventSearch::advance_with(AnyWatch& watch, std::uint64_t events) {
    const sim::InputSequence inputs(inputs_);
    const std::uint64_t before = cursor_.world().events;
    while (cursor_.world().events - before < events) {
        const sim::Time next = cursor_.next_time(inputs);
        quiescent_ = next == sim::kNever;
        if (next > latest_) return Status::NotFound;
        if (!cursor_.play_some(inputs, next, events, listener_of(watch))) break;
        at_ = std::max(from_, next);
        if (next <= from_) continue;
        if (const std::optional<sim::Time> time = watch.match_time(cursor_.world(), from_)) {
            at_ = *time;
            return Status::Found;
        }
    }
    return Status::Searching;
}

namespace {

constexpr std::int64_t kMaxSearchedIndex = 1'000'000; // as in lessons

lesson::Group group_of(raft::NodeId node) {
    lesson::Group group;
    group.named.insert(node);
    return group;
}

// An entry counts as committed once any node knows that it is.
lesson::Condition committed_condition(raft::Index entry, int nodes) {
    lesson::AnyOf any;
    for (raft::NodeId node = 0; node < nodes; ++node)
        any.parts.emplace_back(lesson::NodesAre{.group = group_of(node), .min_commit = entry});
    return any;
}

// A paused leader counts as a leader, as elsewhere in the program.
lesson::Condition no_leader() {
    return lesson::RoleCount{.role = raft::Role::Leader, .number = 0};
}

std::variant<SearchTarget, Notice> read_custom(const std::string& text, int nodes, const sim::NodeNames& names) {
    auto parsed = lesson::read_typed_condition(text, nodes, names);
    if (auto* condition = std::get_if<lesson::Condition>(&parsed)) return SearchTarget(std::move(*condition));
    const auto& problem = std::get<file::Problem>(parsed);
    const std::string where = problem.location.empty() ? std::string() : problem.location + ": ";
    return Notice{.is_error = true, .key = "until.problem", .values = {{"what", where + problem.message}}};
}

} // namespace

std::variant<SearchTarget, Notice> read_run_until_form(const RunUntilForm& form, int nodes,
                                                       const sim::NodeNames& names) {
    switch (form.choice) {
        case RunUntilForm::Choice::HasLeader: return SearchTarget(lesson::Condition(lesson::Not{{no_leader()}}));
        case RunUntilForm::Choice::NoLeader: return SearchTarget(no_leader());
        case RunUntilForm::Choice::Committed: {
            const ParsedNumber entry = parse_number(form.entry); // 0 if it is not a number
            if (entry.value >= 1 && entry.value <= kMaxSearchedIndex) {
                return SearchTarget(committed_condition(static_cast<raft::Index>(entry.value), nodes));
            }
            return Notice{
                .is_error = true, .key = "until.no_entry", .values = {{"most", std::to_string(kMaxSearchedIndex)}}};
        }
        case RunUntilForm::Choice::Value: {
            const ParsedNumber value = parse_number(form.value);
            if (value.error != NumberError::None)
                return Notice{.is_error = true, .key = "until.no_value", .values = {}};
            return SearchTarget(
                lesson::Condition(lesson::NodesAre{.group = {lesson::Group::Kind::All, {}}, .value = value.value}));
        }
        case RunUntilForm::Choice::PropertyViolated: return SearchTarget(PropertyViolated{});
        case RunUntilForm::Choice::Custom: break;
    }
    return read_custom(form.custom, nodes, names);
}

} // namespace app
