// Finds out why a node had not heard its leader: what prevented the leader's messages from arriving in time.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/core/configuration.h"
#include "raft/history/run.h"
#include "raft/why/causes/past.h"

namespace why {

// The last message from a leader that the node received before some event.
struct LeaderContact {
    raft::NodeId leader = raft::kNobody;
    std::uint64_t number = 0;  // The number of the delivery event.
    std::uint64_t handled = 0; // The number of the event in which the node handled the message.
    sim::Time at = 0;          // When the node handled it, which is after the delivery if the node was paused.
    std::uint64_t sent = 0;    // The number of the send event.
    sim::Time sent_at = 0;
};

// Returns the requested configuration that a leader appends to its log in this event, or nullopt for any other event.
std::optional<raft::Configuration> requested_members(const history::RecordedEvent& event);

LeaderContact last_heard(const Past& past, raft::NodeId node, std::uint64_t before);

// Returns the number of the event since which the node has known no leader until `before`, or 0 if it never knew one or
// still knows one.
std::uint64_t loss_of_leader(const Past& past, raft::NodeId node, std::uint64_t before);

// For a timer that fired on its own, returns the numbers of the events that led to it: the event that set the timer,
// and the user inputs without which it would not have fired then. Inputs are tested by replaying the run.
std::vector<std::uint64_t> reasons_for_silence(const history::Run& run, history::BranchId branch, const Past& past,
                                               const history::RecordedEvent& timer);

// For a vote or pre-vote in a run where nodes ignore candidates while they hear from a leader, returns the events that
// cut this node off from the leader and so let it consider the candidate.
std::vector<std::uint64_t> reasons_to_hear_candidate(const history::Run& run, history::BranchId branch,
                                                     const Past& past, const history::RecordedEvent& vote);

} // namespace why
