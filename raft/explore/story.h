// Reads a scenario that the explorer wrote as a story: its steps, how it ends, and where a correct cluster departs from
// it. All of that comes from playing the scenario.
#pragma once

#include <optional>
#include <variant>
#include <vector>

#include "raft/explore/stall.h"
#include "raft/history/run.h"
#include "raft/why/safety/wrong_answer.h"

namespace explore::inline abi {

// A violation of Figure 3, a wrong answer, a stall, or none of these.
using Breakage = std::variant<std::monostate, check::Violation, why::WrongAnswer, Stall>;

struct Story {
    history::Run run; // played up to the end of the last step
    // The scenario's inputs up to `begin` are not part of the story. A step begins where the one before it ends.
    sim::Time begin = 0;
    std::vector<sim::Time> step_ends = {};
    Breakage breakage = {};
};

Story story_of(const file::Scenario& scenario);

// Returns the scenario without its disabled rules, mistakes and storage faults.
file::Scenario repaired(file::Scenario scenario);

// Returns the first time after the story's beginning at which a node of `correct` acts differently, which is where the
// rule prevents the failure. `correct` must be known as far as the story is.
std::optional<sim::Time> first_departure(const Story& story, const history::History& correct);

} // namespace explore::inline abi
