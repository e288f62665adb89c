#include "raft/raftarium/checked_run.h"

#include <algorithm>
#include <utility>

#include "raft/core/plural.h"
#include "raft/file/export/events_json.h"
#include "raft/file/import/trace_json.h"
#include "raft/file/scenario/fingerprint.h"
#include "raft/file/text/numbers.h"
#include "raft/file/text/splitter.h"
#include "raft/sim/capabilities.h"

namespace raftarium {
namespace {

constexpr std::uint64_t kEventsPerSlice = 10'000;
constexpr sim::Time kTimeAfterLastInput = 5 * sim::kSecond;

// Returns how much a test of a debug log needs to be seen: 0 if it passes.
int urgency_of(const file::ImportedRun& test) {
    const CheckedRun run = play_to_end(test.scenario);
    if (run.verdict.is_broken()) return 3;
    if (!run.verdict.suspicions.empty()) return 2;
    return judge_run(run, std::nullopt).passed() ? 0 : 1;
}

} // namespace

std::variant<file::ImportedRun, file::TraceFileProblem> import_run(std::span<const file::TraceFile> files,
                                                                   std::optional<file::ForeignLog> format) {
    auto imported = file::import_files(files, format);
    auto* usual = std::get_if<file::ImportedRun>(&imported);
    if (usual == nullptr || usual->other_tests.empty()) return imported;
    std::vector<file::ImportedRun> others = std::exchange(usual->other_tests, {});
    file::ImportedRun* chosen = usual;
    // The user is after the test that has failed, more than after one that has too little data.
    int highest = std::max(urgency_of(*usual), usual->conversion.is_failed_test ? 1 : 0);
    for (file::ImportedRun& test : others) {
        const int urgency = urgency_of(test);
        if (urgency <= highest) continue;
        highest = urgency;
        chosen = &test;
    }
    return std::move(*chosen);
}

std::variant<file::Scenario, file::Problem> parse_run(std::string_view text) {
    if (file::starts_trace(text)) return file::read_trace(text);
    auto parsed = file::is_event(file::first_event(text)) ? file::read_events_header(text) : file::read_scenario(text);
    if (!std::holds_alternative<file::Problem>(parsed)) return parsed;

    // The text may be the log of another program.
    const auto format = file::detect_log_format(text);
    if (!format) {
        // A scenario or an event file may quote such a log, and its own problem matters more.
        const bool is_own_format = text.find("\"raftarium\"") != std::string_view::npos;
        if (auto unsupported = is_own_format ? std::nullopt : file::find_unsupported_log(text)) return *unsupported;
        return parsed;
    }
    const file::TraceFile log{"", std::string(text)};
    auto converted = import_run({&log, 1}, format);
    if (const auto* failure = std::get_if<file::TraceFileProblem>(&converted)) return failure->problem;
    return std::get<file::ImportedRun>(std::move(converted)).scenario;
}

sim::Time end_of(const file::Scenario& scenario) {
    if (scenario.until) return *scenario.until;
    return (scenario.inputs.empty() ? 0 : scenario.inputs.back().at) + kTimeAfterLastInput;
}

CheckedRun run_checked(const file::Scenario& scenario, sim::Time until, sim::Listener listener,
                       const ShouldContinue& should_continue) {
    sim::Cursor cursor(scenario.config);
    check::Judge judge(cursor.world());
    const bool has_listener = listener.trace_level() != raft::TraceLevel::Off;
    const auto on_event = [&](const sim::World& world, const sim::TraceEvent& event) {
        judge(world, event);
        if (has_listener) listener(world, event);
    };
    const raft::TraceLevel trace_level = has_listener ? listener.trace_level() : raft::TraceLevel::Events;
    const sim::Listener combined = sim::Listener(on_event, trace_level).with(listener.step_checks());

    const std::vector<sim::TimedInput> inputs = file::current_inputs(scenario);
    const sim::InputSequence sequence(inputs);
    std::optional<sim::Time> differs_at;
    auto checkpoint = scenario.checkpoints.begin();
    bool is_finished = false;
    // Plays in slices, and stops at each checkpoint to compare the world with the recorded one. should_continue is also
    // called after the last slice.
    while (should_continue(cursor, sequence) && !is_finished) {
        if (checkpoint == scenario.checkpoints.end() || checkpoint->at > until) {
            is_finished = cursor.play_some(sequence, until, kEventsPerSlice, combined);
            continue;
        }
        const bool has_reached_checkpoint = cursor.play_some(sequence, checkpoint->at, kEventsPerSlice, combined);
        if (!has_reached_checkpoint) continue;
        if (!differs_at && file::fingerprint(cursor.world()) != checkpoint->hash) differs_at = checkpoint->at;
        ++checkpoint;
    }
    const sim::StepChecks* steps = listener.step_checks();
    return {cursor.world(), judge.verdict(), differs_at, steps == nullptr ? std::nullopt : steps->failure};
}

CheckedRun play_to_end(const file::Scenario& scenario) {
    const auto always_continue = [](const auto&, const auto&) { return true; };
    return run_checked(scenario, end_of(scenario), /*listener=*/{}, always_continue);
}

std::optional<std::string> failure_of(const CheckedRun& run) {
    const bool doubts_answers =
        sim::Capabilities(run.world).knows_clients() && run.verdict.linearizability != check::Status::Holds;
    if (!run.verdict.violations.empty() || run.verdict.is_broken() || !run.verdict.suspicions.empty() ||
        doubts_answers || run.verdict.has_judged_nothing())
        return describe(run.verdict, run.world.config);
    if (run.step_failure) return "violated: " + describe(check::finding_of(*run.step_failure), run.world.config.names);
    if (run.differs_at) return describe_difference(*run.differs_at);
    return std::nullopt;
}

std::string describe(const CheckedRun& run) {
    return failure_of(run).value_or(describe(run.verdict, run.world.config) + ", " +
                                    raft::pluralize(run.world.events, "event"));
}

std::string describe_difference(sim::Time at) {
    return "was recorded with another version, and plays differently from " + file::write_milliseconds(at) + " ms on";
}

} // namespace raftarium
