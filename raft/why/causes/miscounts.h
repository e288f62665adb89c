// Finds out whether a leader counted votes or acknowledgements that it should not have counted.
#pragma once

#include "raft/core/rules.h"
#include "raft/history/history.h"

namespace why {
RAFTARIUM_ABI_BEGIN

struct Miscount {
    raft::RuleSet disabled_rules;
    raft::MistakeSet mistakes;
};

// For a won election or a commit, returns the flaws because of which some of the votes or acknowledgements behind it
// were counted, except those that the event reports itself. Both sets are empty for other events.
Miscount miscount_of(const history::History& history, const history::RecordedEvent& event);

[[deprecated("use miscount_of")]] inline raft::RuleSet rules_against_count(const history::History& history,
                                                                           const history::RecordedEvent& event) {
    Miscount miscount = miscount_of(history, event);
    miscount.disabled_rules.insert_all(miscount.mistakes.rules());
    return miscount.disabled_rules;
}

RAFTARIUM_ABI_END
} // namespace why
