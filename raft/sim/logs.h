// The logs of a cluster taken together: which entries are committed, and where logs conflict.
#pragma once

#include <cstdint>

#include "raft/sim/world.h"

namespace sim::inline abi {

// Returns the server's log, or the log on its disk if it is stopped.
inline const raft::Log& log_of(const Server& server) {
    return server.up ? server.node.log : server.disk.log;
}

// Returns the snapshot that precedes the log.
inline const raft::Snapshot& snapshot_of(const Server& server) {
    return server.up ? server.node.snapshot : server.disk.snapshot;
}

// Returns the number of entries after the snapshot.
inline raft::Index count_entries(const raft::Log& log, const raft::Snapshot& snapshot) {
    return log.last_index() - snapshot.last_index();
}

// Returns whether the log has the entry. An index and a term identify an entry uniquely (§5.3).
inline bool contains_entry(const raft::Log& log, const EntryId& entry) {
    return entry.index <= log.last_index() && log.term_at(entry.index) == entry.term;
}

// Returns whether the log has the entry that `holder` has at `index`. This compares the commands too, because once Log
// Matching is violated, an index and a term no longer identify an entry.
bool has_same_entry(const raft::Log& log, const raft::Log& holder, raft::Index index);

// Whether the cluster has committed an entry, and whether a node knows it yet. A node learns of a commit late and
// forgets it when it stops, but the entry stays committed.
enum class Commitment : std::uint8_t {
    NotCommitted,
    NotKnownHere, // committed, but this node has not learned that since it last started
    Known,
};

// The commitment of all entries in a world. Valid until the world changes.
class Commitments {
  public:
    explicit Commitments(const World& world);

    // The node must hold the entry: in its log, or on its disk if it is stopped.
    Commitment status_of(raft::NodeId node, raft::Index index) const;

    // Returns a log that contains every committed entry, or nullptr if no node has one.
    const raft::Log* log() const { return committed_; }

  private:
    const World& world_;
    const raft::Log* committed_ = nullptr;
};

// Returns the lowest index at which two nodes hold different entries, or 0. For a stopped node, its disk is used.
raft::Index first_conflict(const World& world);

// The entries that will survive: the committed ones, followed by the leader's. Valid until the world changes.
class AuthoritativeLog {
  public:
    explicit AuthoritativeLog(const World& world);

    // Returns whether the node's entry at `index` differs from the authoritative one; false if that is unknown.
    bool differs(raft::NodeId node, raft::Index index) const;

    const Commitments& commitments() const { return commitments_; }

  private:
    const World& world_;
    Commitments commitments_;
    const raft::Log* leader_log_ = nullptr; // nullptr if there is no leader
};

} // namespace sim::inline abi
