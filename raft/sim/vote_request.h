// What an imported trace reveals about a candidate through its RequestVote, even if the candidate reports nothing.
#pragma once

#include <optional>

#include "raft/core/types.h"
#include "raft/sim/logs.h"
#include "raft/sim/world.h"

namespace sim::inline abi {

struct VoteRequest {
    raft::Term term = 0;
    std::optional<EntryId> last_entry; // of the candidate's log; nullopt: not reported
};

// Returns the candidate's request of the highest term that an imported trace has reported so far.
std::optional<VoteRequest> last_vote_request(const World& world, NodeId candidate);

// Returns the event in which the voter refused or ignored the candidate's latest request for a vote or a pre-vote, if
// an imported trace has reported it with a reason.
std::optional<raft::NodeEvent> reported_refusal(const World& world, NodeId voter, NodeId candidate);

} // namespace sim::inline abi
