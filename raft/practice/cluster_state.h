// A cluster as a question describes it: its logs, and perhaps its leaders and commit indexes.
#pragma once

#include "raft/practice/logs.h"

namespace practice::inline abi {

// A node that is not named as a leader may have any role. If a leader is named, no node without a current term is in a
// later term than those that the state shows.
struct ClusterState {
    Logs logs;
    VolatileStates states = {};

    VolatileState state_of(NodeId node) const { return node < states.size() ? states[node] : VolatileState(); }
    raft::NodeSet leaders() const;
    raft::NodeSet nodes_with_commit_index() const;
    // Returns whether it says anything beyond the logs.
    bool has_states() const { return !leaders().empty() || !nodes_with_commit_index().empty(); }

    ClusterState without_leaders() const;
    ClusterState without_commit_indexes() const;
    ClusterState with_commit_index(NodeId node, std::optional<Index> index) const;

    friend bool operator==(const ClusterState&, const ClusterState&) = default;
};

// A cluster that starts in this state. Each leader must have a current term (see with_terms_of_leaders), and the logs
// must obey Log Matching. A commit index that is not given is as low as possible.
sim::Config cluster_in(const ClusterState& state);

// Gives the entries on the initial disks the commands that were typed, or raft::kOmittedCommand. The disks must have
// the logs of `typed`. If every entry has a command such as "SET 5", the state machine executes them.
void use_typed_commands(sim::Config& config, const TypedLogs& typed);

} // namespace practice::inline abi
