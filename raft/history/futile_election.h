// Decides whether an election is futile. The event list folds such elections into one row, and stepping skips all but
// the first.
#pragma once

#include "raft/history/leadership_periods.h"
#include "raft/history/record.h"

namespace history::inline abi {

// Returns whether the event is part of an election or a Pre-Vote whose requests arrive at no node that reaches a
// majority. Its candidate can then neither win nor disturb anybody. `cluster` is the state after the event.
bool is_of_futile_election(const ClusterSummary& cluster, const Record& record);

} // namespace history::inline abi
