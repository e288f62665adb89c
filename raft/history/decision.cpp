#include "raft/history/decision.h"

#include <algorithm>
#include <utility>

#include "raft/sim/cursor.h"

namespace history::inline abi {
namespace {

// Returns a higher number for an event that says more about its step. Only the order of the numbers matters.
int importance_in_step(const raft::NodeEvent& event) {
    using enum raft::NodeEventKind;
    switch (event.kind) {
        case Applies:
        case IgnoresRule:
        case TakesSnapshot:
        case SendsWhileWriting: return 0;
        case AdoptsTerm: return 1;
        case AcceptsHeartbeat:
        case MatchAdvances:
        case ChangesMembers: return 2;
        case StepsDown:
        case KeepsUncommitted: return 3;
        case LearnsCommit:
        case Commits: return 5;
        case RemovesConflict:
        case BecomesLeader: return 6;
        default: return 4;
    }
}

// Ranks the events of a step; the greatest is its main effect. An event that breaks a rule outranks all others.
std::pair<bool, int> rank_in_step(const raft::NodeEvent& event) {
    const bool breaks_rule = !event.ignored.empty();
    return {breaks_rule, importance_in_step(event)};
}

// An event carries the last judgement before it, which is not always the one that a reader asks about.
// Returns the rule to explain in its place, or nullopt if the event's own will do.
std::optional<raft::Rule> rule_to_explain_instead(const raft::NodeEvent& event) {
    using enum raft::NodeEventKind;
    switch (event.kind) {
        case CountsVote: return raft::Rule::LeadWithMajority;
        case AcceptsHeartbeat: return raft::Rule::AppendOnlyIfPreviousMatches;
        default: return std::nullopt;
    }
}

// Returns the conditions that a node checks before it reaches the judgement and grants a request.
raft::RuleSet conditions_before(const raft::Judgement& judgement) {
    using enum raft::Rule;
    // AppendOnlyIfPreviousMatches is left out, because the facts of AppendMissing already show that check.
    if (judgement.rule == AppendMissing) return {AppendOnlyFromCurrentTerm};
    if (!judgement.held) return {};
    switch (judgement.rule) {
        case VoteOnlyIfUpToDate: return {VoteOnlyInCurrentTerm, VoteOncePerTerm};
        case AppendOnlyIfPreviousMatches: return {AppendOnlyFromCurrentTerm};
        case RemoveConflicts: return {AppendOnlyFromCurrentTerm, AppendOnlyIfPreviousMatches};
        case ChangeOneAtATime: return {CommitBeforeChange};
        default: return {};
    }
}

// Replaces the decision's judgement by that of the rule, if the step has one, and updates its conditions.
void select_rule(Decision& decision, raft::Rule rule, std::span<const raft::Judgement> judgements) {
    const auto found = std::ranges::find(judgements, rule, &raft::Judgement::rule);
    if (rule != decision.judgement.rule && found != judgements.end()) decision.judgement = *found;
    raft::RuleSet held = decision.event.passed;
    for (const raft::Judgement& judgement : judgements) {
        if (judgement.held) held.insert(judgement.rule);
    }
    const bool refuses = raft::info(decision.event.kind).is(raft::NodeEventInfo::Refuses);
    if (refuses || decision.broken_rule) {
        decision.conditions = {};
    } else {
        decision.conditions = conditions_before(decision.judgement).intersection_with(held);
    }
}

struct StepCollector final : sim::StepObserver {
    std::vector<JudgedStep> steps;

    void on_step(const sim::World& world, const sim::StepReport& report) override {
        const raft::Effects& effects = report.effects;
        // The step's events are the newest, so the last of them has the number `world.events`.
        const std::uint64_t first_event = world.events + 1 - effects.events.size();
        steps.push_back({world.now, report.node, first_event, effects.events, effects.judgements});
    }
};

} // namespace

std::optional<raft::Mistake> Decision::mistake_in_rule() const {
    for (const raft::MistakeInfo& mistake : raft::kMistakes) {
        if (event.mistakes.contains(mistake.mistake) && mistake.rule == rule()) return mistake.mistake;
    }
    return std::nullopt;
}

Decision decision_of(const raft::NodeEvent& event, std::span<const raft::Judgement> judgements) {
    Decision decision{event, event.reason};
    for (const raft::RuleInfo& rule : raft::kAllRules) {
        if (event.ignored.contains(rule.rule)) decision.broken_rule = rule.rule;
    }
    // The last rule that a node checks before it appends a request is whether the request is a retry. But the reason to
    // give is that the node leads.
    if (event.kind == raft::NodeEventKind::AppendsRequest && event.reason.rule == raft::Rule::AppendRequestOnce &&
        event.ignored.empty()) {
        decision.judgement = {.rule = raft::Rule::AppendOnlyAsLeader, .held = true, .facts = {}};
    }
    const raft::Rule usual_rule = rule_to_explain_instead(event).value_or(decision.judgement.rule);
    select_rule(decision, decision.broken_rule.value_or(usual_rule), judgements);
    return decision;
}

std::optional<Decision> decision_of(std::span<const raft::NodeEvent> events,
                                    std::span<const raft::Judgement> judgements) {
    if (events.empty()) return std::nullopt;
    const auto main = std::ranges::max_element(events, {}, rank_in_step);
    Decision decision = decision_of(*main, judgements);
    decision.position = static_cast<std::size_t>(main - events.begin());
    return decision;
}

std::optional<Decision> decision_about(raft::Node node, const raft::Message& message, std::optional<raft::Rule> part) {
    raft::Effects effects(raft::TraceLevel::Judgements);
    raft::step(node, raft::Received{message}, effects);
    const auto refusal = std::ranges::find_if(effects.events, [](const raft::NodeEvent& event) {
        return raft::info(event.kind).is(raft::NodeEventInfo::Refuses);
    });
    if (refusal != effects.events.end()) return decision_of(*refusal, {});
    std::optional<Decision> decision = decision_of(effects.events, effects.judgements);
    if (decision && part) select_rule(*decision, *part, effects.judgements);
    return decision;
}

std::vector<JudgedStep> judged_steps(const Run& run, sim::Time after, sim::Time until) {
    sim::Cursor cursor(run.config());
    cursor.play(run.inputs(0), after);
    StepCollector collector;
    const auto ignore_event = [](const sim::World&, const sim::TraceEvent&) {};
    cursor.play(run.inputs(0), until, sim::Listener(ignore_event).with(collector));
    return std::move(collector.steps);
}

} // namespace history::inline abi
