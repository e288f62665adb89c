// "Why not" in a run that another program recorded. Nothing can be played there, and not everything is known:
// conditions rest on the terms, votes and logs that were told, and say nothing of timers, links and messages.
#pragma once

#include <vector>

#include "raft/why/answers/conditions.h"

namespace why {

// Was enough told for an answer?
bool is_told_enough(const Claim& claim, const sim::World& world);

// Like conditions_of. If all are met, the rules of Raft hold nothing back: the program has not got there yet, or never
// will.
std::vector<Condition> told_conditions(const Claim& claim, const sim::World& world);

} // namespace why
