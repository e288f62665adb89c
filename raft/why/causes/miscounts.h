// Finds the flaws in a node's earlier events that led to a won election, a commit, or a granted or refused vote.
#pragma once

#include "raft/core/rules.h"
#include "raft/history/history.h"

namespace why::inline abi {

struct Miscount {
    raft::RuleSet ignored_rules; // as in raft::NodeEvent
    raft::RuleSet disabled_rules;
    raft::MistakeSet mistakes;
};

// For a won election or a commit, returns the flaws because of which some of the votes or acknowledgements behind it
// were counted. For a refusal because of an earlier vote, it returns those that kept this vote in a new term, and for
// a granted vote those that erased an earlier one. All sets are empty for other events.
Miscount miscount_of(const history::History& history, const history::RecordedEvent& event);

} // namespace why::inline abi
