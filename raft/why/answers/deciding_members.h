// Whose votes and copies count. While members are being changed, or one that led is cut off, logs name different ones.
#pragma once

#include <array>
#include <vector>

#include "raft/core/configuration.h"
#include "raft/sim/world.h"

namespace why {

// The members of the leader that can commit entries; or else those of a node that could win an election; or else those
// by the newest log among the nodes that are in touch with most others.
raft::Configuration deciding_members(const sim::World& world);

// A configuration, and the nodes in whose logs it is the newest.
struct MembersInLogs {
    raft::Configuration configuration;
    raft::NodeSet nodes;
};

// Those of the running nodes that lead or may stand for election, unless a later change is committed.
std::vector<MembersInLogs> members_in_logs(const sim::World& world);

// Can an answer to RequestVote arrive before the candidate's longest election timeout is over, by its clock (§5.6)?
bool answers_in_time(const sim::World& world, raft::NodeId candidate, raft::NodeId voter);

// By node, those that would vote for it: both exchange messages, and the voter's log is not newer.
std::array<raft::NodeSet, raft::kMaxNodes> possible_voters(const sim::World& world);
// The same, whatever their logs are like.
std::array<raft::NodeSet, raft::kMaxNodes> reached_voters(const sim::World& world);

} // namespace why
