// Questions about sim::pending_messages.
#pragma once

#include <algorithm>
#include <variant>

#include "raft/core/message.h"
#include "raft/sim/world.h"

namespace why::inline abi {

template <class Predicate>
bool any_pending(const sim::World& world, Predicate matches) {
    return std::ranges::any_of(sim::pending_messages(world),
                               [&](const raft::Message* message) { return matches(*message); });
}

// The candidate's RequestVote of its present term.
[[deprecated("use any_pending")]] inline bool is_vote_request_pending(const sim::World& world,
                                                                      const raft::Node& candidate, raft::NodeId voter) {
    return any_pending(world, [&](const raft::Message& message) {
        return message.from == candidate.id && message.to == voter && message.term == candidate.current_term &&
               std::holds_alternative<raft::RequestVote>(message.body);
    });
}

// A reply that grants that request.
inline bool is_vote_pending(const sim::World& world, const raft::Node& candidate, raft::NodeId voter) {
    return any_pending(world, [&](const raft::Message& message) {
        const auto* reply = std::get_if<raft::RequestVoteReply>(&message.body);
        return reply != nullptr && reply->vote_granted && message.from == voter && message.to == candidate.id &&
               message.term == candidate.current_term;
    });
}

// A reply by which the follower confirms that it stores the leader's log at least up to `index`.
[[deprecated("use any_pending")]] inline bool is_acknowledgment_pending(const sim::World& world,
                                                                        const raft::Node& leader, raft::NodeId follower,
                                                                        raft::Index index) {
    return any_pending(world, [&](const raft::Message& message) {
        const auto stored = raft::acknowledged_by(message.body);
        return stored && *stored >= index && message.from == follower && message.to == leader.id &&
               message.term == leader.current_term;
    });
}

} // namespace why::inline abi
