// Reads without a log entry (§8, thesis 6.4): a leader may answer a GET from its state once it knows that it still
// leads, and that nothing committed is missing there. Only in a cluster that asks for it (Options::additions).
#pragma once

#include "raft/core/node.h"

namespace raft {

// Is the request a GET that the leader answers without an entry, now or later? Else it goes through the log.
bool take_read(Node& node, const Received& event, const ClientRequest& request, Effects& out);

// A follower answered in the leader's term: what the message says of rounds.
void count_answer(Node& leader, const Message& reply);

// At the end of a step: answers the GETs for which the leader knows enough by now, and numbers what it sends; a
// follower's answer carries the number of what it answers.
void finish_reads(Node& node, const Event& event, Effects& out);

// The node leads no longer: its clients must ask somebody else.
void refuse_reads(Node& node, Effects& out);

// Does the cluster have a way to read without an entry?
inline bool reads_without_entries(const Options& options) {
    return options.additions.contains(Rule::ReadByAsking) || options.additions.contains(Rule::ReadByLease);
}

// Who answered this round of the leader, or a later one, itself included.
NodeSet heard_since(const Node& leader, Round round);

// Has the leader committed an entry of its own term? Else it may not know all that is committed (§8).
bool has_committed_own_entry(const Node& leader);

// True if the leader may answer by its lease while that lasts: it has told no successor to stand, and knows all that is
// committed.
bool trusts_lease(const Node& leader);

} // namespace raft
