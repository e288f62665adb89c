// Plays a scenario without a history, checks all properties as it runs, and describes the result in English. The
// command line and <raftarium/raftarium.h> share it, so that they say the same.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "raft/check/trial.h"
#include "raft/check/verdict.h"
#include "raft/file/scenario/scenario.h"
#include "raft/sim/cursor.h"
#include "raftarium/raftarium.h"

namespace raftarium {

// Parses the text of a scenario, a saved run, a file of events, a trace or a log.
std::variant<file::Scenario, file::Problem> parse_run(std::string_view text);

// The same for a run that must pass or fail: a trace with a misspelt key is refused.
std::variant<file::Scenario, file::Problem> parse_run_strictly(std::string_view text);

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

// Returns the verdict of `raftarium check` and of the library. It passes only if the `required` properties were judged.
Verdict judge_run(const CheckedRun& run, const Properties& required);

// Returns why the run fails even if no property is required, or nullopt if it does not.
std::optional<std::string> failure_of(const CheckedRun& run);

// The verdict on an imported trace keeps its letters, because graders and other scripts read it.
sim::NodeNames names_in_reports(const sim::World& world);

// Returns the failure, or what held.
std::string describe(const CheckedRun& run);

// Names the first violation, breach and wrong answer: "violated: election_safety at 812.5 ms (event 412, node B)". If
// there is none, says what held and what could not be judged: "all 11 properties held, the answers …".
std::string describe(const check::Verdict& verdict, const sim::NodeNames& names = {});
std::string describe(const check::Violation& violation, const sim::NodeNames& names = {});
// Example: "not_linearizable at 700 ms (event 226, client 1): 5 for GET".
std::string describe(const check::WrongAnswer& wrong);
// Example: "wrong_step at 812.5 ms (event 412, node B): commit_index decreased".
std::string describe(const check::Finding& finding, const sim::NodeNames& names = {});
// For CheckedRun::differs_at.
std::string describe_difference(sim::Time at);

} // namespace raftarium
