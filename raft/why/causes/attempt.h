// Finds out why a candidate had no majority yet.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/history/run.h"
#include "raft/why/causes/past.h"

namespace why {

// An attempt to become leader: a node stands, or asks who would vote for it.
struct Attempt {
    raft::NodeId candidate = raft::kNobody;
    raft::Term term = 0;
    std::uint64_t begin = 0; // the number of the event that began it, or by which a voter took part
};

// The numbers of the events before `before` that kept the candidate from a majority until a time: the refusals that
// it had handled, and the messages that were lost by chance and would have brought it a vote. What had not reached it
// changed nothing.
std::vector<std::uint64_t> reasons_for_missing_votes(const history::Run& run, history::BranchId branch,
                                                     const Past& past, const Attempt& attempt, std::uint64_t before,
                                                     sim::Time until);

} // namespace why
