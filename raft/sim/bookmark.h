// A moment of a run that the user marked in order to find it again.
#pragma once

#include <cstdint>
#include <string>

#include "raft/sim/position.h"

namespace sim {
RAFTARIUM_ABI_BEGIN

struct Bookmark {
    Time at = 0;
    std::string name;                    // may be empty
    std::uint32_t actions = kAllActions; // see Position

    Position position() const { return {at, actions}; }

    friend bool operator==(const Bookmark&, const Bookmark&) = default;
};

RAFTARIUM_ABI_END
} // namespace sim
