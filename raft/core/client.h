// Client requests (§8): commands that go through the log, and reads that do not.
#pragma once

#include "raft/core/node.h"

namespace raft::inline abi {

// --- Requests that go through the log ---

void handle(Node& node, const Message& message, const ClientRequest& request, Effects& out);

// Appends a no-op at the start of a leader's term. Committing it commits all earlier entries without waiting for a
// client request.
void append_no_op(Node& node, Effects& out);

// Appends an entry that no client waits for: a no-op or a configuration.
void append_internal(Node& node, const Command& command, Effects& out);

// Called after the leader appended an entry. Counts the leader's own copy; the followers get the entry now or with the
// next heartbeat.
void replicate_new_entry(Node& node, Effects& out);

// Called after an entry was applied. Replies to its client if the request is pending on this node.
void answer_applied(Node& node, const Entry& entry, std::int64_t result, Effects& out);

// Called after the entries from `first` on were removed and perhaps replaced. Replies to the clients whose requests are
// no longer in the log.
void answer_removed(Node& node, Index first, Effects& out);

// Called after a snapshot replaced the entire log. Resolves all pending requests.
void answer_installed(Node& node, Effects& out);

// --- Reads without a log entry (§8, thesis 6.4) ---

// Handles a GET without a log entry, now or later. Returns false if the request must go through the log. A leader may
// answer a GET from its state once it knows that it is still the leader and has applied all committed entries. Enabled
// by ReadIndex or ReadByLease in Options::extensions.
bool try_handle_read(Node& node, const Received& event, const ClientRequest& request, Effects& out);

// Records the heartbeat round that a follower confirms with this reply, which must be from the leader's current term.
void record_read_round(Node& leader, const Message& reply);

// Called at the end of a step. Answers the reads that are now confirmed and sets the round of outgoing messages. A
// follower's reply echoes the round of the request.
void finish_reads(Node& node, const Event& event, Effects& out);

// Called when a leader steps down. Redirects the clients of all waiting reads.
void refuse_reads(Node& node, Effects& out);

// Returns whether ReadIndex or lease reads are enabled.
inline bool reads_without_entries(const Options& options) {
    return options.extensions.contains(Rule::ReadIndex) || options.extensions.contains(Rule::ReadByLease);
}

// Returns the leader and the nodes that replied to this round or a later one.
NodeSet nodes_that_confirmed(const Node& leader, Round round);

// Returns whether the leader has committed an entry of its own term. Until then its commit index may be behind (§8).
bool has_committed_own_entry(const Node& leader);

// Returns whether the leader may answer reads during its lease: it has not sent TimeoutNow, and its commit index is up
// to date.
bool trusts_lease(const Node& leader);

} // namespace raft::inline abi
