// Lists the settings that differ from the defaults, such as message loss, other latencies or a rule that is off. Shown
// under the stage, so that a latecomer knows the conditions of the run.
#pragma once

#include <string>
#include <vector>

#include "raft/sim/timing_doubts.h"
#include "raft/sim/world.h"
#include "render/text.h"

namespace app {

// What a timing makes unlikely or impossible, as a sentence.
std::string doubt_text(const sim::TimingDoubt& doubt, const render::Words& words);

// The doubts about this timing in a running cluster. None where more than the timing decides: a link with its own
// latency, a clock with its own speed, a rule that is off, manual mode.
std::vector<sim::TimingDoubt> doubts_in(const sim::World& world, const sim::Timing& timing);

// Empty for a cluster with default timing and no loss.
std::vector<std::string> conditions(const sim::World& world, const render::Words& words);

// Those of them that can keep a message from arriving and, with `elections`, an election from being won.
std::vector<std::string> hampering_conditions(const sim::World& world, bool elections, const render::Words& words);

// Does any link have a latency other than the general one?
bool has_own_latencies(const sim::World& world);

} // namespace app
