// Why a leader does not count a follower's copy of an entry. With rules switched off it may never do so, though every
// message arrives.
#pragma once

#include "raft/why/answers/hindrance.h"

namespace why {

inline bool is_off(const sim::World& world, raft::Rule rule) {
    return world.config.options.disabled_rules.contains(rule);
}

// True if the leader sends the node nothing until the next request or reply comes: it sends no heartbeats.
bool sends_nothing(const sim::World& world, raft::NodeId leader, raft::NodeId node);

// Would the follower refuse all that the leader sends? The leader goes back no further than to what it takes the
// follower to have. With a rule switched off, the follower may have something else there.
bool refuses_for_ever(const sim::World& world, const raft::Node& leader, raft::NodeId follower);

// Does the follower answer in an earlier term, because it does not adopt the leader's? That does not count.
bool stays_behind(const sim::World& world, const raft::Node& leader, raft::NodeId follower);

// Why the leader does not know yet that the follower stores the entry.
Hindrance reason_without_copy(const sim::World& world, const raft::Node& leader, raft::NodeId follower,
                              raft::Index index);

// True if the follower lacks entries that the leader has only in its snapshot.
bool lacks_what_is_covered(const sim::World& world, const raft::Node& leader, raft::NodeId follower);

} // namespace why
