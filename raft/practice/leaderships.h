// A run described term by term, and the real run that the engine plays from that description.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "raft/file/scenario/scenario.h"
#include "raft/practice/logs.h"

namespace practice {
RAFTARIUM_ABI_BEGIN

struct Leadership {
    Term term = 0;
    NodeId leader = 0;
    raft::NodeSet voters; // without the leader
    Terms log;            // the leader's, after it has appended the entries of its term
    // By node: the length of the prefix of `log` that becomes the node's log; 0 if the node keeps its own.
    std::vector<Index> receives;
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
// They assume that these are all nodes, that all have just restarted, and that no message is in flight.

// Returns the leading entries that every future leader has, and that therefore stay forever. A future leader
// need not be electable now: other leaders may first overwrite entries of its voters.
Terms safe_entries(const Logs& logs);
inline Index safe_entry_count(const Logs& logs) {
    return safe_entries(logs).size();
}

// Returns a run at whose end no log has this entry, if the entry is not safe. In rare cases the search finds none,
// and it stays undecided whether the entry can be lost.
std::optional<PlayedRun> run_that_loses(const Logs& logs, NodeId node, Index index);

// How a new leader repairs the log of a follower, once it has appended an entry of its own.
struct Repair {
    std::vector<Index> rejected; // the prevLogIndex of each AppendEntries that the follower rejects
    Index kept = 0;              // the follower's entries that match
    PlayedRun run;
};

// Returns nullopt if the node cannot be elected, or cannot reach the follower. By default the leader skips to the end
// of a short log.
std::optional<Repair> repair_of(const Logs& logs, NodeId leader, NodeId follower);
std::optional<Repair> repair_of(const Logs& logs, NodeId leader, NodeId follower, raft::BackUp back_up);

RAFTARIUM_ABI_END
} // namespace practice
