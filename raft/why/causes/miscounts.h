// Finds out whether a leader counted what it should not have.
#pragma once

#include "raft/core/rules.h"
#include "raft/history/history.h"

namespace why {

// For an election that was won, and entries that were committed: the rules that are switched off and by which some of
// the votes or acknowledgements behind it would not have counted. Empty for other events.
raft::RuleSet rules_against_count(const history::History& history, const history::RecordedEvent& event);

} // namespace why
