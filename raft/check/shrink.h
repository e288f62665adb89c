// Finds a failing schedule and shrinks it to a small counterexample.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "raft/check/schedules.h"
#include "raft/check/trial.h"

namespace check::inline abi {

struct ScheduleSearch {
    struct Failure {
        std::uint64_t seed = 0;
        Schedule schedule;
        Finding finding;
    };
    std::optional<Failure> failure;
    std::uint64_t events = 0; // of all schedules that were played
};

// Plays up to `count` random schedules and returns the first that fails. A guard exists for safety, so if one is
// disabled, a failure of liveness is returned only if no schedule is unsafe. `on_progress` receives the number of
// schedules played so far.
ScheduleSearch search_schedules(std::uint64_t first_seed, std::uint64_t count, raft::RuleSet disabled_rules,
                                const std::function<void(std::uint64_t)>& on_progress = {});

struct ShrinkResult {
    Schedule schedule;
    Finding finding; // the same failure, at its time in this schedule
    int trials = 0;  // number of schedules that were played for this
};

// Reduces a failing schedule to a small one with the same failure, so that it is easier to understand.
// Removes inputs as long as the same failure remains (delta debugging, Zeller and Hildebrandt, 2002), then nodes, then
// unusual settings and inputs, until nothing more can be removed or `max_trials` schedules were played. Returns nullopt
// if the schedule does not fail. The result is the same on every platform.
//
// If the result has disabled rules, they are the cause: it passes with all rules. A schedule that fails with all rules
// too is shrunk with all rules.
std::optional<ShrinkResult> shrink(const Schedule& schedule, int max_trials = 3000);

} // namespace check::inline abi
