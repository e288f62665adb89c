// Finds outages that interrupted the messages between two nodes: a link was cut or dropped everything, or a node was
// stopped or paused.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/why/causes/past.h"

namespace why {

// The numbers of the events that began and ended an outage.
struct Outage {
    std::uint64_t begin = 0;
    std::uint64_t end = 0;
};

// Returns the last outages on a message's path that had ended by the time it got through, at most one of each kind.
// `delivery` is the event of its delivery.
std::vector<Outage> outages_before(const Past& past, const history::RecordedEvent& delivery);

// Returns whether the outage blocked a message that had been due since the event numbered `since`.
bool blocked_message(const Past& past, const history::RecordedEvent& delivery, const Outage& outage,
                     std::uint64_t since);

// Returns the number of the newest event before `before` that killed or paused the node, or 0 if there is none.
std::uint64_t last_stop(const Past& past, std::uint64_t before, raft::NodeId node);

// Like last_stop, but returns 0 if the node has come back since.
std::uint64_t lasting_stop(const Past& past, std::uint64_t before, raft::NodeId node);

// Returns the event number of the input that cut the link from `from` to `to`, or 0 if the link is not cut.
std::uint64_t lasting_cut(const Past& past, std::uint64_t before, raft::NodeId from, raft::NodeId to);

// A node may repeat something because a crash undid it. Returns the number of the node's last crash if that crash undid
// anything, or 0.
std::uint64_t causing_crash(const Past& past, const history::RecordedEvent& event);

// For a message that was lost at random, returns the number of the event that made its link lossy. Otherwise returns 0.
std::uint64_t causing_loss(const Past& past, const history::RecordedEvent& event);

// For a restart or resume, returns the number of the event that had stopped the node. Otherwise returns 0.
std::uint64_t stop_before(const Past& past, const history::RecordedEvent& event);

// For an input that stopped a node, returns the number of the next event that restarted or resumed it. Otherwise
// returns 0.
std::uint64_t end_of_stop(const Past& past, const history::RecordedEvent& event);

// A resumed node immediately catches up on what it missed. If this event was part of that, returns the number of the
// resume event. Otherwise returns 0.
std::uint64_t causing_resume(const Past& past, const history::RecordedEvent& event);

} // namespace why
