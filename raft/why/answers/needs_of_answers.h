// What it takes until a client gets the answer to its request (§8).
#pragma once

#include <vector>

#include "raft/why/answers/conditions.h"

namespace why {

std::vector<Condition> needs_to_answer(const sim::World& world, const sim::Client& client);

// What a client is told, and the value of a node, come from entries that it has applied. Adds Need::Applies, missing,
// if the rule that applies them is switched off.
void add_if_not_applied(const sim::World& world, NodeId node, std::vector<Condition>& needs);

} // namespace why
