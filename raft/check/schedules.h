// Random fault schedules: a phase with faults, then a calm phase in which at least a majority works again.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/core/configuration.h"
#include "raft/sim/config.h"
#include "raft/sim/input.h"
#include "raft/sim/time.h"

namespace check::inline abi {

// The client that sends a request in the calm phase. No other client of a schedule has this number.
inline constexpr raft::ClientId kCalmClient = 900;

// Raft must be safe during the faults, and make progress after them.
struct Schedule {
    sim::Config config;
    std::vector<sim::TimedInput> inputs; // sorted by time
    sim::Time calm_from = 0;             // from then on all links work and no message is lost
    raft::NodeSet down;                  // a minority that is stopped in the calm phase; all other nodes are up
    // The start of the stable phase: by then there must be a leader, and all earlier requests must have been answered.
    // kCalmClient sends its request at this time.
    sim::Time stable_from = 0;
    sim::Time until = 0; // the end; kCalmClient must have its answer by then
};

// The same seed gives the same schedule on every platform: 1 to 9 nodes, with faults that are aimed (adversary.h), at
// random times, or in manual mode.
Schedule random_schedule(std::uint64_t seed, raft::RuleSet disabled_rules = {});

} // namespace check::inline abi
