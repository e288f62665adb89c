// The cluster in which questions about typed logs are answered, in the window and on the command line.
#pragma once

#include <optional>

#include "raft/practice/possibility.h"

namespace app {

struct RepairNodes {
    raft::NodeId leader = 0;
    raft::NodeId follower = 0;
};

// Two logs usually show a leader and one follower of a larger cluster, and the question is about the repair.
inline bool is_leader_and_follower(const practice::TypedLogs& typed) {
    return typed.logs.size() == 2;
}

// Adds nodes with empty logs until there are `nodes`, which is at most raft::kMaxNodes. By default, two logs get a
// third node, and other logs get none.
practice::TypedLogs assumed_cluster(practice::TypedLogs typed, std::optional<std::size_t> nodes);

// Chooses among the first `typed_count` nodes. The leader is the one that the text names, if it can be elected, and
// otherwise has the most up-to-date log among those that can. Of the nodes that it reaches, the follower loses the most
// entries.
RepairNodes default_repair_nodes(const practice::TypedLogs& cluster, std::size_t typed_count);

// Returns whether a cluster can start with these logs on its disks. `state` has them with the leaders' terms.
bool can_start_with(const practice::TypedLogs& cluster, const practice::ClusterState& state);

// Returns the logs, leaders and commit indexes, with a term for each leader.
practice::ClusterState state_of(const practice::TypedLogs& cluster);

// Like practice::possibility_of(), but it also compares the commands. `state` has the logs of `cluster`.
practice::Possibility possibility_with_commands(const practice::TypedLogs& cluster, const practice::ClusterState& state,
                                                std::size_t effort = practice::kFullEffort);

// Returns no caveat that is about a cluster without the state's leaders or commit indexes.
practice::Caveats caveats_about(const practice::ClusterState& state, const practice::Possibility& possibility);

// Returns the state in which the question about safety starts: the end of the run that produces it, if there is one.
// There, the nodes' current terms may be higher than the terms of their entries.
practice::ClusterState state_after_origin(const practice::ClusterState& state,
                                          const practice::Possibility& possibility);

// A repair begins with the leader's election. If it leads already and has no entry of its term, this returns the logs
// with the terms before that election. Otherwise they are unchanged, and it has to win a new term.
practice::Logs logs_before_repair(const practice::ClusterState& state, raft::NodeId leader);

} // namespace app
