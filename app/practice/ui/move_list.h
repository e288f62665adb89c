// The moves of a challenge: a button for each node, and below it what the chosen node can do and what it has sent.
#pragma once

#include "app/practice/ui/practice_screen.h"

namespace app {

// In pixels, without the messages that newer ones have displaced. It does not change during a challenge.
float move_list_height(const Style& style, const practice::Attempt& attempt);

void move_list(const PracticeContext& context, const ChallengePlayer& player);

// What a possible move concerns in the picture.
render::Target target_of(const practice::PlayerMove& move, const practice::Attempt& attempt);

} // namespace app
