// The goal of a challenge: its picture and its milestones.
#pragma once

#include "app/framework/ui/page_screen.h"
#include "raft/practice/attempt.h"

namespace app {

void goal_list(const PageContext& context, const practice::Attempt& attempt);

// For a small screen: a strip of constant height with the goal, its picture and the next milestone.
void goal_strip(const PageContext& context, const practice::Attempt& attempt);

} // namespace app
