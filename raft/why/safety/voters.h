// Whose votes count, and which of them a node could get. During a membership change, or if a former leader is cut off,
// the logs name different members.
#pragma once

#include <array>
#include <vector>

#include "raft/core/configuration.h"
#include "raft/sim/world.h"

namespace why::inline abi {

inline bool is_running(const sim::Server& server) {
    return server.up && !server.paused;
}

// Returns the old and the new members.
inline raft::NodeSet all_members(const raft::Configuration& configuration) {
    return configuration.members.union_with(configuration.old_members);
}

// Returns false if the link is cut, or loses all messages, in this direction.
bool link_works(const sim::World& world, raft::NodeId from, raft::NodeId to);

// Returns whether the link works in both directions.
bool are_linked(const sim::World& world, raft::NodeId a, raft::NodeId b);

// Returns the running nodes that are linked with this one, itself included if it runs.
raft::NodeSet reachable_from(const sim::World& world, raft::NodeId node);

// Returns the nodes from which this one may still get a reply. A message may outlive its sender or its link.
raft::NodeSet possible_senders(const sim::World& world, raft::NodeId node);

// Returns false for a follower that is not a member according to its own log.
bool can_start_election(const sim::World& world, raft::NodeId node);

// Returns whether a vote can arrive before the candidate's longest election timeout ends, by its clock (§5.6).
bool can_reply_in_time(const sim::World& world, raft::NodeId candidate, raft::NodeId voter);

// For each running node, the nodes whose votes could reach it in time.
using Voters = std::array<raft::NodeSet, raft::kMaxNodes>;
Voters reachable_voters(const sim::World& world);

// The same without those whose logs are more up to date (§5.4.1).
Voters possible_voters(const sim::World& world);

// Returns the configuration of the leader that can commit entries; or else that of a node that could win an election;
// or else that of the newest log among the nodes that reach the most others.
raft::Configuration deciding_members(const sim::World& world);

// A configuration, and the nodes in whose logs it is the newest.
struct MembersInLogs {
    raft::Configuration configuration;
    raft::NodeSet nodes;
};

// Returns the configurations of the running nodes that have a timer, except those that a committed change has replaced.
std::vector<MembersInLogs> members_in_logs(const sim::World& world);

// Returns the members of all those configurations and of the deciding one.
raft::NodeSet members_in_any_log(const sim::World& world);

} // namespace why::inline abi
