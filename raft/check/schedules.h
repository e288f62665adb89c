// Random fault schedules for tests: a phase with all kinds of faults, then a calm phase in which everything works
// again.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/sim/config.h"
#include "raft/sim/input.h"
#include "raft/sim/time.h"

namespace check {

// The client that sends a request in the calm phase. No other client of a schedule has this number.
inline constexpr raft::ClientId kCalmClient = 900;

// Raft must be safe during the faults, and make progress after them.
struct Schedule {
    sim::Config config;
    std::vector<sim::TimedInput> inputs; // sorted by time
    sim::Time calm_from = 0;             // from then on all nodes are up, all links work and no message is lost
    // The start of the stable phase: by then there must be a leader, and all earlier requests must have been answered.
    // kCalmClient sends its request at this time.
    sim::Time stable_from = 0;
    sim::Time until = 0; // the end; kCalmClient must have its answer by then
};

// The same seed gives the same schedule on every platform: 1 to 9 nodes, both ways to replicate, some in manual mode.
Schedule random_schedule(std::uint64_t seed, raft::RuleSet disabled_rules = {});

} // namespace check
