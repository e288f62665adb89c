// Finds what the user could do about conditions that are not met.
#pragma once

#include <span>
#include <vector>

#include "raft/why/answers/conditions.h"

namespace why {

// Returns input groups in the order of the conditions, omitting those that would change nothing. Does not check whether
// they help.
std::vector<std::vector<sim::Input>> remedies_for(std::span<const Condition> conditions, const sim::World& world);

} // namespace why
