// Finds out why a client asks again, or gives up: what prevented an answer.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/history/run.h"
#include "raft/why/causes/past.h"

namespace why {

// For what a client does because no answer came in time, the numbers of the events that led to this besides its asking;
// empty if it does it for another reason. Acts are tested by replaying the run.
std::vector<std::uint64_t> reasons_for_no_answer(const history::Run& run, history::BranchId branch, const Past& past,
                                                 const history::RecordedEvent& event);

} // namespace why
