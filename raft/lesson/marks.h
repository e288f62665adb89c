// The details that a step of a lesson adds to its picture.
#pragma once

#include "raft/core/types.h"

namespace lesson {
RAFTARIUM_ABI_BEGIN

// Each of these would distract from a step that is about something else, so a step shows only those that it sets.
struct Marks {
    bool votes = false;         // for whom the nodes have voted
    bool replica_count = false; // the leader's count of an entry's replicas, even if more exist than it knows of
    bool commit_index = false;  // of each node, in the table of logs
    bool match_index = false;   // the leader's matchIndex and nextIndex, in the table of logs

    friend bool operator==(const Marks&, const Marks&) = default;
};

RAFTARIUM_ABI_END
} // namespace lesson
