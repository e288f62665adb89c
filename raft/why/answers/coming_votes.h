// The messages of an election that will still arrive.
#pragma once

#include <optional>

#include "raft/why/answers/coming.h"

namespace why {

// Does a reply that was sent in one term answer a request of the other? It may be about an earlier election, and a
// refusal may come from a later term.
bool answers_election(const raft::RequestVoteReply& reply, raft::Term sent_in, raft::Term asked_in);

// The candidate's request to this voter, in its present term.
std::optional<Coming> coming_request(const sim::World& world, const raft::Node& candidate, raft::NodeId voter);

// The voter's reply to that. A refusal may come from a later term.
std::optional<Coming> coming_reply(const sim::World& world, const raft::Node& candidate, raft::NodeId voter);

// True if that reply is a vote.
bool is_vote_coming(const sim::World& world, const raft::Node& candidate, raft::NodeId voter);

} // namespace why
