// Leader election (§5.2, §5.4.1): the parts of a step that concern terms and votes. Also the extensions that keep
// leadership stable: a server that cannot win does not disrupt a working leader, and a leader that cannot commit steps
// down.
#pragma once

#include "raft/core/node.h"

namespace raft::inline abi {

// Starts an election, after an election timeout or on TimeoutNow from the leader.
void start_election(Node& node, Effects& out, bool leadership_transfer = false);

// Counts a candidate's vote for itself, once that vote is on disk.
void count_own_vote(Node& node, Effects& out);

void handle(Node& node, const Message& message, const RequestVote& request, Effects& out);
void handle(Node& node, const Message& message, const RequestVoteReply& reply, Effects& out);

// All Servers: a node that sees a higher term adopts it and becomes a follower (§5.1). Returns whether it did.
bool adopt_higher_term(Node& node, const Message& message, Effects& out);

// Becomes a follower in the current term.
void become_follower(Node& node, NodeId leader, Effects& out);

// --- Extensions, each of which applies only if it is in Options::extensions ---

// Pre-Vote (thesis 9.6): after an election timeout, the node first asks whether the others would vote for it. It starts
// an election in a new term only once a majority would. Asking changes no term or vote.
void start_pre_vote(Node& node, Effects& out);
void answer_pre_vote(const Node& node, const Received& event, const RequestPreVote& request, Effects& out);
void handle(Node& node, const Message& message, const RequestPreVoteReply& reply, Effects& out);

// Returns whether the node ignores a candidate, whatever its term, because it believes that a current leader exists
// (§6).
bool disregards_candidate(const Node& node, const Received& event, Effects& out);

// CheckQuorum (thesis 6.2), called on each heartbeat. Once per election timeout, the leader steps down unless a
// majority has replied since the previous check. Returns whether it stepped down.
bool step_down_without_quorum(Node& node, Effects& out);

} // namespace raft::inline abi
