// Proposes what the user could do about the reasons in an answer.
#pragma once

#include <span>
#include <vector>

#include "raft/sim/input.h"
#include "raft/sim/world.h"
#include "raft/why/answers/statement.h"

namespace why::inline abi {

// Returns groups of inputs that have an effect in this world, the most specific first. WhatIf finds out by playing
// whether they help, and which of their inputs are needed.
std::vector<std::vector<sim::Input>> remedies_for(std::span<const Statement> reasons, const sim::World& world);

} // namespace why::inline abi
