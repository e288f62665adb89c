// A moment of a run that the user marked in order to find it again.
#pragma once

#include <string>

#include "raft/sim/position.h"

namespace sim::inline abi {

struct Bookmark {
    Position position;
    std::string name; // may be empty

    Time at() const { return position.at; }

    friend bool operator==(const Bookmark&, const Bookmark&) = default;
};

} // namespace sim::inline abi
