// Checks how one step changes what Raft adds to Figure 2: configurations, reads without a log entry, and CheckQuorum.
#pragma once

#include <string_view>

#include "raft/step_check/transitions.h"

namespace step_check::inline abi {

// Each function returns a description of the first error, or an empty string.
std::string_view check_configurations(const ObservedStep& step); // those that a leader appends or a snapshot records
std::string_view check_leadership(const ObservedStep& step);     // a leader's evidence that it still leads

} // namespace step_check::inline abi
