// What an imported trace reports about a question. In a simulated run everything is known.
#pragma once

#include <optional>

#include "raft/sim/vote_request.h"
#include "raft/why/answers/claim.h"
#include "raft/why/answers/statement.h"

namespace why::inline abi {

// Returns whether the trace reports enough to decide the claim.
bool is_reported(const Claim& claim, const sim::World& world);

// Returns the term and last entry with which a candidate or leader asked for votes, from its own state or else from its
// RequestVote. Returns nullopt for a follower.
std::optional<sim::VoteRequest> vote_request_of(const sim::World& world, NodeId candidate);

// Returns the members that may be running, but have reported nothing so far.
raft::NodeSet unseen_members(const sim::World& world);

// For a voter that reports nothing itself and whose vote is missing, returns what the candidate has heard from it.
// Returns nullopt if that is unknown, or if the voter's absence says more.
std::optional<Statement> counted_answer(const sim::World& world, NodeId voter, NodeId candidate);

// Returns the leader of the highest term, if it has fallen silent.
std::optional<NodeId> silent_leader(const sim::World& world);

// Returns the voter's own reason to refuse the candidate's latest request, if a trace reports it.
std::optional<Statement> refusal_of(const sim::World& world, NodeId voter, NodeId candidate);

// Returns whether the voter's log is known to be more up to date than the candidate's (§5.4.1).
bool has_newer_log(const sim::World& world, NodeId voter, const sim::VoteRequest& request);

// Returns the votes that a candidate has counted. A trace may omit its count, so there the voters' own state counts
// too.
raft::NodeSet votes_for(const sim::World& world, const raft::Node& candidate);

} // namespace why::inline abi
