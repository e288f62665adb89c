// Checks the literal meaning of each sentence of an answer, independently of the code that produced it: against the
// state, the past and what happens next.
#pragma once

#include <string>

#include "raft/why/answers/conditions.h"
#include "tests/why/moment.h"

namespace why_tests {

inline std::string unless(bool is_true, const char* objection) {
    return is_true ? std::string() : std::string(objection);
}

// Returns what is wrong with the sentence about this condition. Empty if the sentence is true or is not checked here.
std::string objection_to(const why::Condition& stated, const Moment& moment);

// The same for the reason given for one node.
std::string objection_to(const why::Without& stated, const why::Condition& condition, const Moment& moment);

} // namespace why_tests
