// The listing of a challenge in which the student must find the faulty line.
#pragma once

#include "app/framework/ui/page_screen.h"
#include "app/practice/challenge_player.h"

namespace app {

// The lines can be clicked while the student is reading the code. Afterwards, the chosen one is marked as faulty.
void code_listing(const PageContext& context, const ChallengePlayer& player, float text_size = kNormal);

} // namespace app
