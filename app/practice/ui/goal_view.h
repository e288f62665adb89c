// The goal of a challenge: its picture and its milestones.
#pragma once

#include "app/practice/ui/practice_screen.h"

namespace app {

void goal_list(const PracticeContext& context, const practice::Attempt& attempt);

// For a small screen: a strip of constant height with the goal, its picture and the next milestone.
void goal_strip(const PracticeContext& context, const practice::Attempt& attempt);

} // namespace app
