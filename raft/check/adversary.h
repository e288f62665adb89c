// Faults that are aimed at moments that matter, such as just after an election, a configuration entry or a TimeoutNow.
// Such a moment lasts a few milliseconds, so faults at random times almost never hit several in a row.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/check/random_inputs.h"
#include "raft/sim/config.h"
#include "raft/sim/input.h"
#include "raft/sim/time.h"
#include "raft/sim/world.h"

namespace check::inline abi {

// The part of Raft that a schedule attacks.
enum class Focus : std::uint8_t { Log, Members, Snapshots, Reads, Transfers };

// Changes a random configuration so that the cluster uses this part of Raft.
void adapt_to_focus(Dice& dice, Focus focus, sim::Config& config);

// Plays a cluster, reacts to what happens in it with a few kinds of fault, and returns these inputs. They are ordinary
// inputs, sorted by time and earlier than `until`, so a schedule made of them can be replayed, shrunk and saved.
std::vector<sim::TimedInput> aimed_faults(Dice& dice, Focus focus, const sim::Config& config, sim::Time until);

// Plays on from `world`, which must be simulated and not in manual mode, and returns inputs that a person can follow:
// one crash or partition at a time, most of them aimed at the leader, and `write` every two seconds. They begin by
// repairing the members and links, and leave them repaired. They are sorted by time, later than `world.now`, and
// earlier than `until`.
std::vector<sim::TimedInput> paced_faults(Dice& dice, const sim::World& world, const sim::Request& write,
                                          sim::Time until);

} // namespace check::inline abi
