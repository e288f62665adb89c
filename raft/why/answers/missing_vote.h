// Why a candidate does not have a vote yet.
#pragma once

#include "raft/why/answers/conditions.h"

namespace why {

// What the voter made of this candidate's request; nullptr: it did not get it since it last started.
const sim::RecentVoteRequest* request_of(const sim::World& world, const raft::Node& candidate, NodeId voter);

// Why no reply of the voter is on its way to the candidate.
Hindrance reason_without_reply(const sim::World& world, const raft::Node& candidate, NodeId voter);

// Notes for those that cannot vote now whether they would refuse when they can, because their logs are more up to date.
void add_newer_logs(const sim::World& world, const raft::Node& candidate, Condition& votes);

// Need::HasVotes for this candidate, as far as the present state tells: nothing is played on.
Condition votes_so_far(const sim::World& world, const raft::Node& candidate);

} // namespace why
