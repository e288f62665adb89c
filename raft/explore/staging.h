// Turns the moves that a search found into a scenario that people can follow. Moves that belong together, such as those
// of one election, become one step; a longer pause separates the steps.
#pragma once

#include <span>

#include "raft/explore/moves.h"
#include "raft/file/scenario/scenario.h"

namespace explore::inline abi {

inline constexpr sim::Time kTimeBetweenMoves = 10 * sim::kMillisecond;
inline constexpr sim::Time kTimeBetweenSteps = 30 * sim::kMillisecond;

enum class Ending : std::uint8_t {
    AtLastMove,
    WithoutMessages, // the messages of the last move are lost too
    Verbatim,        // at the last move; no move is reordered and no message lost, because the goal may depend on that
};

// Plays the moves in the order of their steps. A message that no move delivers is lost soon after it is sent.
MovePlayer stage(const sim::World& start, std::span<const Move> moves, Ending ending);

// Returns the opening with the player's inputs appended. It ends at the player's time.
file::Scenario continued(file::Scenario opening, const MovePlayer& player);

} // namespace explore::inline abi
