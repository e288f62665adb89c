// A place in the course of one branch, which is finer than a time: the user can act several times while time stands
// still.
#pragma once

#include <compare>
#include <cstdint>
#include <limits>

#include "raft/sim/time.h"

namespace sim::inline abi {

inline constexpr std::uint32_t kAllActions = std::numeric_limits<std::uint32_t>::max();

// Everything that was due at `at` has happened, and so have the first `actions` of the user's actions at that time.
// history::Stops decides what counts as an action. A plain time means the position after all of its actions.
struct Position {
    // NOLINTNEXTLINE(google-explicit-constructor): a time is a position
    constexpr Position(Time time = 0, std::uint32_t action_count = kAllActions) : at(time), actions(action_count) {}

    Time at;
    std::uint32_t actions;

    friend bool operator==(const Position&, const Position&) = default;
    friend constexpr std::strong_ordering operator<=>(const Position& a, const Position& b) {
        return a.at != b.at ? a.at <=> b.at : a.actions <=> b.actions;
    }
};

// Only a set-up has happened here.
inline constexpr Position kStartOfRun{0, 0};

} // namespace sim::inline abi
