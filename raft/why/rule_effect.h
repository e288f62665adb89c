// When a rule that is switched off first makes a difference.
#pragma once

#include "raft/sim/config.h"
#include "raft/sim/line.h"

namespace why {

struct RuleEffect {
    bool matters = false;
    sim::Time at = 0; // when a node first acts against the rule; otherwise until when none does
};

// Plays the run, in whose configuration the rule is off. A long one is not played up to `until`.
RuleEffect effect_of_rule(raft::Rule rule, const sim::Config& config, const sim::Line& inputs, sim::Time until);

} // namespace why
