// Follows one message: how it ends, what its receiver checks, and which message continues the exchange.
#pragma once

#include <optional>
#include <vector>

#include "raft/history/run.h"

namespace history::inline abi {

// The step in which a node handles a message.
struct MessageHandling {
    raft::Node before;
    raft::Node after;
    std::vector<raft::Judgement> judgements; // all of the step, in order
    std::optional<raft::Judgement> refusal;  // see raft::Effects
    std::vector<raft::NodeEvent> events;
    std::optional<raft::Message> reply;   // it may still wait for a slow disk
    std::vector<raft::Message> sent = {}; // all messages of the step, including the reply
};

struct MessageJourney {
    enum class End : std::uint8_t {
        Pending,    // it is in flight or waits at a paused node, at least up to `searched_until`
        Received,   // a node or a client has handled it
        Lost,       // see `lost_by`
        Unread,     // it waited at a paused node, which crashed
        Unreported, // an imported trace reports only that it was sent
    };

    // The reply to a request. After a reply, or a request that gets none, it is the next request in that direction.
    struct Next {
        sim::MessageId id = 0;
        sim::Time sent = 0;
        bool is_reply = false;
    };

    sim::InFlight in_flight; // as it was sent
    End end = End::Pending;
    sim::Time landed_at = sim::kNever; // when it left the network
    sim::Time ended_at = sim::kNever;  // later than `landed_at` only if the receiver was paused
    sim::LostBy lost_by = sim::LostBy::Nothing;
    std::optional<MessageHandling> handling = {}; // only if a node of this program's engine has received it
    std::uint64_t main_event = 0;                 // the number of the receiver's most important event; 0: none
    std::optional<Next> next = {};                // nullopt if there is none within a few thousand events
    sim::Time searched_until = sim::kNever;       // kNever: playing further would not change the result
};

// Replays a few thousand events, which may lie after the known part of the branch. The caller decides how much of that
// future to reveal. Returns nullopt if the branch has no such message. The branch must have a history.
std::optional<MessageJourney> journey_of(const Run& run, BranchId branch, sim::MessageId message);

} // namespace history::inline abi
