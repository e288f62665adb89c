// Finds out why a log lacks an entry that another one has.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/history/run.h"
#include "raft/why/causes/past.h"

namespace why {

// For a vote that is refused for the candidate's log: the first entry by which the voter's is more up to date.
raft::Index first_newer_entry(const history::Run& run, history::BranchId branch, const history::RecordedEvent& refusal);

// For what happens because the log of a node lacks an entry, such as a refused vote: the numbers of the acts that kept
// the entry away from it. Empty for other events. Acts are tested by replaying the run.
std::vector<std::uint64_t> reasons_for_lacked_entry(const history::Run& run, history::BranchId branch, const Past& past,
                                                    const history::RecordedEvent& event);

} // namespace why
