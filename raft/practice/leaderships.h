// A run described term by term, and the real run that the engine plays from that description.
#pragma once

#include <array>
#include <optional>
#include <span>
#include <vector>

#include "raft/file/scenario/scenario.h"
#include "raft/practice/cluster_state.h"

namespace practice::inline abi {

// What happens to the commit indexes in one term. It is empty unless the run must end with given ones.
struct CommitPlan {
    Index inherits = 0;                          // the leader's commit index at its election
    Index commits = 0;                           // it commits up to this entry of its term; 0: it commits none
    std::array<Index, raft::kMaxNodes> learns{}; // by follower: the commit index that it learns; 0: none
    raft::NodeSet keeps = {};                    // the followers whose commit index must not change
};

struct Leadership {
    Term term = 0;
    NodeId leader = 0;
    raft::NodeSet voters; // without the leader
    Terms log;            // the leader's, after it has appended the entries of its term
    // By node: the length of the prefix of `log` that becomes the node's log; 0 if the node keeps its own.
    std::vector<Index> receives;
    // It is set if the run begins after this election, and is the length of the leader's log at that time.
    std::optional<Index> length_at_start = {};
    bool still_leads = false; // the question names it as a leader, and the run ends in its term
    CommitPlan commit_plan = {};
};

// A scenario with one step for each leadership (see explore::story_of), and one more if nodes must time out to reach
// their current terms.
struct PlayedRun {
    std::vector<Leadership> leaderships;
    file::Scenario scenario;
    Logs logs; // at the end, with the current terms
};

// `final_terms` is empty, or has a row for each node. Returns nullopt if the engine does not do as described.
std::optional<PlayedRun> play_leaderships(sim::Config config, std::vector<Leadership> leaderships,
                                          const Logs& final_terms = {});

// --- Questions about the future of given logs ---
//
// They assume that these are all nodes, and that no message is in flight. No node is a leader or a candidate, apart
// from the leaders of a ClusterState.

// Returns the leading entries that every future leader has, and that therefore stay forever. A future leader
// need not be electable now: other leaders may first overwrite entries of its voters.
Terms safe_entries(const ClusterState& state);
inline Index safe_entry_count(const Logs& logs) {
    return safe_entries({logs}).size();
}

// Returns a run at whose end no log has this entry, if the entry is not safe. In rare cases the search finds none,
// and it stays undecided whether the entry can be lost.
std::optional<PlayedRun> run_that_loses(const ClusterState& state, NodeId node, Index index);

// How a new leader repairs the log of a follower, once it has appended an entry of its own.
struct Repair {
    std::vector<Index> rejected; // the prevLogIndex of each AppendEntries that the follower rejects
    Index kept = 0;              // the follower's entries that match
    PlayedRun run;
};

// Returns nullopt if the node cannot be elected, or cannot reach the follower. By default the leader skips to the end
// of a short log.
std::optional<Repair> repair_of(const Logs& logs, NodeId leader, NodeId follower,
                                raft::BackUp back_up = raft::BackUp::ByOne);

} // namespace practice::inline abi
