// The question "What is committed?" about a cluster of which only the present state is known.
//
// The answers assume correct Raft, that these are all nodes, and that an AppendEntries may carry any number of entries.
// They are upper bounds: each excludes only what the disks or an exhaustive search rule out.
#pragma once

#include <optional>
#include <vector>

#include "raft/practice/possibility.h"

namespace practice::inline abi {

// The first entry that a majority stores but that no leader can have committed.
struct UncommittedEntry {
    enum class Reason : std::uint8_t {
        LaterLeader, // `other` shows that the leader of `other_term` lacked it, and no later entry commits it (§5.4.2)
        NotCountedYet, // `other` leads `other_term`, and its commit index is lower
        NoSuchRun,     // every sequence of leaders that ends in the state has a later leader without it
    };
    Index index = 0;
    Term term = 0;
    raft::NodeSet holders;
    Reason reason = Reason::NoSuchRun;
    NodeId other = raft::kNobody;
    Term other_term = 0;
};

struct CommitBounds {
    // By node: the highest commit index that it can have, given the commit indexes of the other nodes.
    std::vector<Index> max_commit_indexes;
    Terms on_majority;       // the longest log that a majority stores; the following indexes are in it
    Index max_committed = 0; // no leader can have advanced its commit index further
    Index highest_given = 0; // of the commit indexes in the state
    // A majority has this entry and is still in its term. So its leader has replicated it, and it is committed (§5.3),
    // even if that leader has not had the replies yet.
    Index replicated = 0;
    std::optional<UncommittedEntry> uncommitted;
};

// Requires a state in which possibility_of() finds no obstacle. All searches together visit at most `effort`
// states.
CommitBounds commit_bounds_of(const ClusterState& state, std::size_t effort = kFullEffort);

} // namespace practice::inline abi
