#include "raft/explore/story.h"

#include <algorithm>
#include <tuple>

#include "raft/explore/flaws.h"
#include "raft/explore/staging.h"

namespace explore::inline abi {
namespace {

// Returns whether the scenario ends like one that shows a stall: with a request and a long wait.
bool ends_with_request_and_wait(const file::Scenario& scenario) {
    return !scenario.inputs.empty() && std::holds_alternative<sim::Request>(scenario.inputs.back().input) &&
           scenario.until >= scenario.inputs.back().at + kStallDuration;
}

Breakage breakage_of(const file::Scenario& scenario, const Story& story) {
    const history::History& history = story.run.history(0);
    const check::Verdict verdict = history.verdict(sim::kNever, story.step_ends.empty() ? 0 : story.begin + 1);
    if (!verdict.breaches.empty()) return verdict.breaches.front();
    if (verdict.wrong_answer) return *why::first_wrong_answer(history, history.known_until());
    const auto stall = ends_with_request_and_wait(scenario) ? stall_of(scenario.config, scenario.inputs) : std::nullopt;
    return stall ? Breakage(*stall) : Breakage();
}

// Returns what the nodes do and send at one time. IgnoresRule and ErasesVote are left out: they only mark a flaw, whose
// effect shows in other events.
auto actions_at(const history::History& history, sim::Time at) {
    std::vector<std::tuple<NodeId, history::Record::Kind, std::uint8_t, raft::Term>> actions;
    for (const auto& [page, record] : history.events(at, at)) {
        const bool acts = record.kind == history::Record::Kind::NodeEvent &&
                          !record.is(raft::NodeEventKind::IgnoresRule) && !record.is(raft::NodeEventKind::ErasesVote);
        if (acts || record.is(sim::MessageEvent::Kind::Sent))
            actions.emplace_back(record.node, record.kind, record.subkind, record.term);
    }
    return actions;
}

} // namespace

Story story_of(const file::Scenario& scenario) {
    Story story{.run = history::Run(scenario.config, scenario.inputs), .begin = scenario.now.value_or(0).at};
    sim::Time previous = story.begin;
    for (const sim::TimedInput& input : scenario.inputs) {
        if (input.at <= story.begin) continue;
        // A long pause begins a new step. The inputs before the first such pause are not part of the story.
        if (input.at >= previous + kTimeBetweenSteps) story.step_ends.push_back(input.at);
        previous = input.at;
        if (story.step_ends.empty()) {
            story.begin = input.at;
        } else {
            story.step_ends.back() = input.at;
        }
    }
    const sim::Time end = std::max(previous, scenario.until.value_or(0));
    if (!story.step_ends.empty()) story.step_ends.back() = end;
    story.run.at(end);
    story.breakage = breakage_of(scenario, story);
    return story;
}

file::Scenario repaired(file::Scenario scenario) {
    scenario.config = with_flaws(std::move(scenario.config), {});
    scenario.inputs = without_storage_faults(std::move(scenario.inputs));
    return scenario;
}

std::optional<sim::Time> first_departure(const Story& story, const history::History& correct) {
    const history::History& flawed = story.run.history(0);
    sim::Time last_compared_time = story.begin;
    for (const auto& [page, record] : flawed.events(story.begin + 1, flawed.known_until())) {
        if (record.at == last_compared_time) continue;
        last_compared_time = record.at;
        if (actions_at(flawed, record.at) != actions_at(correct, record.at)) return record.at;
    }
    return std::nullopt;
}

} // namespace explore::inline abi
