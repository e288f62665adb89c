// Situations that a class asks for by name, brought about in a cluster as it stands: which inputs, all at this moment,
// do it. What they promise was tried on a copy of the world.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/sim/world.h"

namespace sim {

enum class SetPiece : std::uint8_t {
    SplitVote,          // servers stand in one term, and none of them gets a majority (§5.2)
    KillAfterFirstCopy, // the leader crashes when just one other server has its newest entry (§5.3)
    DropInFlight,       // every message under way is lost
    TwoChanges,         // two leaders each change the members, and neither knows of the other's change (§6)
    TwoAtOnce, // a leader in the minority is to remove two servers, after which that would be a majority (thesis 4.1)
};

// The inputs, in order; nothing where it cannot be done now. A leader that stands in the way of a split vote is killed;
// where the leader has no entry that only it stores, a client sends it a request.
std::optional<std::vector<Input>> inputs_for(SetPiece piece, const World& world);

} // namespace sim
