// Finds the first time at which a disabled rule makes a difference.
#pragma once

#include "raft/sim/config.h"
#include "raft/sim/input.h"

namespace why::inline abi {

struct RuleEffect {
    bool matters = false;
    sim::Time at = 0; // When a node first violates the rule or, if none does, how far the run was played.
};

// Plays the run, whose configuration has the rule disabled. A long run may stop before `until`.
RuleEffect effect_of_rule(raft::Rule rule, const sim::Config& config, const sim::InputSequence& inputs,
                          sim::Time until);

} // namespace why::inline abi
