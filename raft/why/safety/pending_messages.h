// The messages that may still be handled, whatever has become of their senders: those in flight, those that a paused
// node has not read, and those that wait for a disk.
#pragma once

#include <algorithm>
#include <variant>

#include "raft/core/message.h"
#include "raft/sim/world.h"

namespace why {

template <class Predicate>
bool any_pending(const sim::World& world, Predicate matches) {
    for (const sim::InFlight* in_flight : world.network.in_flight()) {
        if (!in_flight->lost && matches(in_flight->message)) return true;
    }
    for (const sim::Server& server : world.servers) {
        for (const sim::Server::BacklogEntry& unread : server.backlog) {
            if (matches(unread.in_flight.message)) return true;
        }
    }
    return std::ranges::any_of(world.writes, [&](const sim::DiskWrite& write) {
        return std::ranges::any_of(write.held, matches, &sim::DiskWrite::HeldMessage::message);
    });
}

// The candidate's RequestVote of its present term.
inline bool is_vote_request_pending(const sim::World& world, const raft::Node& candidate, raft::NodeId voter) {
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
inline bool is_acknowledgment_pending(const sim::World& world, const raft::Node& leader, raft::NodeId follower,
                                      raft::Index index) {
    return any_pending(world, [&](const raft::Message& message) {
        const auto stored = raft::acknowledged_by(message.body);
        return stored && *stored >= index && message.from == follower && message.to == leader.id &&
               message.term == leader.current_term;
    });
}

} // namespace why
