// The reason with which an answer begins: what stands in the claim's way at the time of the question.
#pragma once

#include <vector>

#include "raft/why/answers/answer.h"

namespace why::inline abi {

// Returns the main reason, followed by the faults behind it. An obstacle to every election precedes those of the
// present term. None of them is about the future. `world` is the world at `position`, and `answer` the answer there.
//
// The result is empty for the questions about all futures, whose answers begin with their reasons anyway, and if an
// imported trace reports no reason.
std::vector<Statement> present_reasons(const history::Run& run, history::BranchTime position, const sim::World& world,
                                       const Claim& claim, const Answer& answer);

} // namespace why::inline abi
