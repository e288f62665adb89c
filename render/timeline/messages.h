// Reads single messages and commits from the records of a history.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "raft/history/history.h"

namespace render {

struct MessageArrow {
    sim::MessageId id = 0;
    raft::NodeId from = 0; // kClientSide for clients
    raft::NodeId to = 0;
    sim::Time sent = 0;
    sim::Time ended = 0; // when it was delivered or lost; while it is in flight: when it is due
    bool in_flight = false;
    bool lost = false;
    float end_fraction = 1; // fraction of the path that it has covered when it ends; less than 1 if it is lost
    raft::Role sender_role = raft::Role::Follower;
    std::uint8_t body = 0; // index of the alternative in raft::Body
    bool carries_entries = false;
    bool positive = true; // for replies: success or rejection
};

// A leader commits entries up to `index`, or a follower learns that they are committed.
struct CommitMark {
    sim::Time at = 0;
    raft::NodeId node = raft::kNobody;
    raft::Index index = 0;
    bool by_follower = false;
};

struct Messages {
    std::vector<MessageArrow> arrows; // sorted by id, and so by the time of sending
    std::vector<CommitMark> commits;  // sorted by time
};

// All messages in flight and all commits between two simulated times, both inclusive.
Messages messages_between(const history::History& history, sim::Time from, sim::Time to);

} // namespace render
