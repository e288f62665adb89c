// A moment of a run that the user marked in order to find it again.
#pragma once

#include <cstdint>
#include <string>

#include "raft/sim/position.h"

namespace sim::inline abi {

struct Bookmark {
    Time at = 0;
    std::string name;                    // may be empty
    std::uint32_t actions = kAllActions; // see Position

    Position position() const { return {at, actions}; }

    friend bool operator==(const Bookmark&, const Bookmark&) = default;
};

} // namespace sim::inline abi
