// Why a leader turns to a server that is no member yet.
#pragma once

#include <cstdint>

#include "raft/history/run.h"
#include "raft/why/causes/past.h"

namespace why {

// For what a server does with a leader's message before both know it to be a member: the number of the act by which it
// is to become one. Without it the leader would send it nothing. 0: it is another event.
std::uint64_t invitation_behind(const history::Run& run, history::BranchId branch, const Past& past,
                                const history::RecordedEvent& event);

} // namespace why
