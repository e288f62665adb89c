// Creates well-known teaching situations in a running cluster, by computing inputs that all apply at the current time.
// The inputs are verified on a copy of the world.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/sim/world.h"

namespace sim::inline abi {

enum class Situation : std::uint8_t {
    SplitVote,          // several nodes start an election in the same term, and none gets a majority (§5.2)
    KillAfterFirstCopy, // the leader crashes when exactly one other node has its newest entry (§5.3)
    DropInFlight,       // every message in flight is lost
    TwoChanges,         // two leaders each change the membership, unaware of each other's change (§6)
    // A leader in the minority is asked to remove two nodes, which would make its side a majority (thesis 4.1).
    RemoveTwoAtOnce,
};

// Returns the inputs in order, or nullopt if the situation cannot be created now. For SplitVote, a leader that would
// prevent it is killed first. For KillAfterFirstCopy, a client first sends a request if the leader has no unreplicated
// entry. `retries` says whether that client retries; see Request.
std::optional<std::vector<Input>> inputs_for(Situation situation, const World& world, bool retries = true);

} // namespace sim::inline abi
