// What kept messages between two nodes away for a while: a link was cut or lost everything, a node was stopped or
// paused.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/why/past.h"

namespace why {

// The numbers of the events by which it began and ended.
struct Outage {
    std::uint64_t begin = 0;
    std::uint64_t end = 0;
};

// The last outages on the way of a message to a node that were over when it came through; at most one of each kind.
// `delivery`: the event of its delivery.
std::vector<Outage> outages_before(const Past& past, const sim::RecordedEvent& delivery);

// Did the outage keep a message away, although there had been reason for one since the event with this number?
bool kept_away(const Past& past, const sim::RecordedEvent& delivery, const Outage& outage, std::uint64_t since);

// The number of the newest event before another one by which the node was killed or paused; 0: there is none.
std::uint64_t last_stop(const Past& past, std::uint64_t before, raft::NodeId node);

// The same, if the node has not worked again since.
std::uint64_t lasting_stop(const Past& past, std::uint64_t before, raft::NodeId node);

// The number of the act that cut the way from one node to the other, if it is still cut; 0: it is not.
std::uint64_t lasting_cut(const Past& past, std::uint64_t before, raft::NodeId from, raft::NodeId to);

// What the node does may be done once more, because a crash had undone it. The number of the event by which the node
// crashed last, if that undid anything; else 0.
std::uint64_t crash_behind(const Past& past, const sim::RecordedEvent& event);

// For a message that was lost by chance: the number of the event by which its link came to lose messages; else 0.
std::uint64_t loss_behind(const Past& past, const sim::RecordedEvent& event);

// For the restart of a node, or its resuming: the number of the event that had stopped it. 0: it is another event.
std::uint64_t stop_before(const Past& past, const sim::RecordedEvent& event);

// The other way round: for an act that stopped a node, the number of the next one that let it work again; else 0.
std::uint64_t end_of_stop(const Past& past, const sim::RecordedEvent& event);

// A node that is resumed does at once what it missed. If the node did this then, the number of its resuming; else 0.
std::uint64_t resume_behind(const Past& past, const sim::RecordedEvent& event);

} // namespace why
