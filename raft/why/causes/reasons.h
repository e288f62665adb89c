// Finds the events that led to an event. A record names only one cause; this adds the others: the other votes of a
// majority, the request that created an entry, the reason for a leader's silence before a timer fired.
#pragma once

#include <cstdint>
#include <limits>
#include <vector>

#include "raft/history/run.h"
#include "raft/why/causes/past.h"

namespace why {

// Marks a message whose entries did not matter, only its arrival or its term.
inline constexpr raft::Index kNoEntry = std::numeric_limits<raft::Index>::max();

struct Reason {
    std::uint64_t number = 0;    // the number of the event
    raft::Index entry_index = 0; // The entry whose history is followed: an index, 0 for all entries, or kNoEntry.
};

// Returns the earlier events that led to this one, or nothing if it starts a chain of causes. May test inputs by
// replaying the run.
std::vector<Reason> reasons_for(const history::Run& run, history::BranchId branch, const Past& past,
                                const history::RecordedEvent& event, raft::Index entry_index);

} // namespace why
