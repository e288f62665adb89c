// Plays a scenario without a history, checks all properties as it runs, and describes the result in English. The
// command line and <raftarium/raftarium.h> share it, so that they say the same.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>

#include "raft/check/trial.h"
#include "raft/check/verdict.h"
#include "raft/file/import/trace_files.h"
#include "raft/file/scenario/scenario.h"
#include "raft/raftarium/verdict_text.h"
#include "raft/sim/cursor.h"
#include "raftarium/raftarium.h"

namespace raftarium {

// Parses the text of a scenario, a saved run, a file of events, a trace or a log.
std::variant<file::Scenario, file::Problem> parse_run(std::string_view text);

// Like file::import_files(). Of several tests in a debug log it judges all, and returns the one that is worst.
std::variant<file::ImportedRun, file::TraceFileProblem> import_run(
    std::span<const file::TraceFile> files, std::optional<file::ForeignLog> format = std::nullopt);

// Returns the scenario's end, or a few seconds after its last input if it has none.
sim::Time end_of(const file::Scenario& scenario);

struct CheckedRun {
    sim::World world; // at the end of the run
    check::Verdict verdict;
    // The first checkpoint of a saved run at which the world differs; nullopt if all match.
    std::optional<sim::Time> differs_at;
    std::optional<sim::StepFailure> step_failure; // only if the listener has step checks
};

// run_checked calls this at the start, every few thousand events, and at the end. Returning false ends the run early.
using ShouldContinue = std::function<bool(const sim::Cursor&, const sim::InputSequence&)>;

// Plays the scenario up to and including `until`. `listener` receives every event.
CheckedRun run_checked(const file::Scenario& scenario, sim::Time until, sim::Listener listener,
                       const ShouldContinue& should_continue);

CheckedRun play_to_end(const file::Scenario& scenario);

// Returns the verdict of `raftarium check` and of the library. It passes only if the `required` properties were judged.
// Without them, it requires the defaults that <raftarium/raftarium.h> lists.
Verdict judge_run(const CheckedRun& run, const std::optional<Properties>& required);

// Returns why the run fails even if no property is required, or nullopt if it does not.
std::optional<std::string> failure_of(const CheckedRun& run);

// Returns the failure, or what held.
std::string describe(const CheckedRun& run);

// For CheckedRun::differs_at.
std::string describe_difference(sim::Time at);

} // namespace raftarium
