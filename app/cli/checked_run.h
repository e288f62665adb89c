// Plays a scenario without a window or a history, and checks all properties as it runs.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "app/cli/event_limit.h"
#include "raft/check/verdict.h"
#include "raft/file/scenario/scenario.h"
#include "raft/sim/config.h"
#include "raft/sim/input.h"
#include "raft/sim/world.h"

namespace app {

struct CheckedRun {
    sim::World world; // at the end of the run
    check::Verdict verdict;
    // The first checkpoint of a saved run at which the world differs; nullopt if all match.
    std::optional<sim::Time> differs_at;
};

// Plays the scenario up to and including `until`. `listener` receives every event. `should_continue` is called
// periodically with the present time; the run ends early if it returns false. The default shows the progress.
CheckedRun run_checked(const file::Scenario& scenario, sim::Time until, sim::Listener listener = {},
                       EventLimit limit = {"until", kMaxCheckedEvents},
                       const std::function<bool(sim::Time)>& should_continue = {});

// Names the first violation, breach and wrong answer: "violated: election_safety at 812.5 ms (event 412, node B)". If
// there is none, says what held and what could not be judged: "all 11 properties held, the answers …".
std::string describe(const check::Verdict& verdict);

} // namespace app
