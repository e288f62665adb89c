// Log replication (§5.3, §5.4.2): the parts of a step that concern entries.
#pragma once

#include "raft/core/node.h"

namespace raft::inline abi {

// Returns whether the follower lacks entries and gets them now rather than with the next heartbeat.
inline bool should_send_remaining_entries(const Node& leader, NodeId follower) {
    return (leader.options.replicate == Replicate::AtOnce || leader.transfer.transferee == follower) &&
           leader.match_index[follower] < leader.log.last_index();
}

// Sends every follower the entries it lacks, or an empty heartbeat.
void send_append_entries_to_all(Node& node, Effects& out);

// Sends one follower the entries it lacks, or the snapshot if they have been compacted.
void send_append_entries(Node& node, NodeId to, Effects& out);

// Handles contact from a leader of the node's term or a later one. Returns whether the node accepts that leader.
bool accept_leader(Node& node, const Message& message, Effects& out);

// Records a follower's reply. Returns whether the leader should process it further.
bool accept_reply(Node& node, const Message& message, Effects& out);

// Records that the follower stores the leader's log up to `stored`. Returns whether match_index advanced.
bool record_acknowledgment(Node& node, NodeId from, Index stored, Effects& out);

void handle(Node& node, const Message& message, const AppendEntries& request, Effects& out);
void handle(Node& node, const Message& message, const AppendEntriesReply& reply, Effects& out);

// A leader need not wait for its own disk before it sends entries (thesis 10.2.1). Emits an event if this step sends
// entries that are not on disk yet.
void report_send_while_writing(const Node& node, Effects& out);

// Records that the leader's own disk holds its log up to `stored`.
void count_own_log(Node& node, Index stored, Effects& out);

// Returns the servers that the leader knows to store the entry, whether or not they are members.
NodeSet nodes_storing(const Node& leader, Index index);

// Returns whether the leader commits the entry at `index` once it has counted enough copies. It does not do so for an
// entry of an earlier term (§5.4.2).
bool commits_by_counting(const Node& leader, Index index);

// Commits the entries that a majority stores, counting replicas only for entries of the leader's term. Called when the
// leader learns that one more server stores the entries from `first` to `last`.
void advance_commit_index(Node& node, Index first, Index last, Effects& out);

// All Servers: applies the committed entries in log order.
void apply_committed(Node& node, Effects& out);

// Returns how many of the request's first entries share their memory with the log, and so need not be compared with
// it. Each message that a paused follower missed repeats all earlier entries, so comparing would take quadratic time.
std::size_t count_shared_entries(const Log& log, const AppendEntries& request);

} // namespace raft::inline abi
