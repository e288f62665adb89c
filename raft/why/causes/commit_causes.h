// Explains a commit: how the entry reached the leader, and which nodes stored it.
#pragma once

#include <vector>

#include "raft/core/configuration.h"
#include "raft/why/causes/past.h"
#include "raft/why/causes/reasons.h"

namespace why {

// Returns whether this event added the entry to the node's log.
bool adds_entry(const history::Record& record, raft::NodeId node, raft::Index index);

// Returns the events that let the leader commit this entry. `commit` is the commit event, and `members` are the nodes
// whose copies count.
std::vector<Reason> reasons_for_commit(const Past& past, const history::RecordedEvent& commit, raft::Index index,
                                       raft::NodeSet members);

} // namespace why
