// The moves of a challenge: a button for each node, and below it what the chosen node can do and what it has sent.
#pragma once

#include "app/practice/ui/task_screen.h"

namespace app {

// What the list keeps between frames.
struct MoveListState {
    raft::NodeId node = 0;                           // whose moves are listed
    std::optional<render::Target> hovered;           // what the move under the mouse concerns
    std::optional<practice::PlayerMove> hinted_move; // to which the list has already scrolled
};

// Returns the height in pixels without the section of other messages, so that it does not change during a challenge.
float move_list_height(const Style& style, const practice::Attempt& attempt);

void move_list(const PageContext& context, const ChallengePlayer& player, MoveListState& state);

// What a possible move concerns in the picture.
render::Target target_of(const practice::PlayerMove& move, const practice::Attempt& attempt);

} // namespace app
