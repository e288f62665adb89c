// Predicts what a follower is sent repeatedly because the leader does not learn what the follower has.
#pragma once

#include "raft/why/answers/hindrance.h"

namespace why {

// Returns why no reply from the follower makes the leader send something new, or None if a reply does.
Hindrance reason_without_progress(const sim::World& world, const raft::Node& leader, raft::NodeId follower);

// Returns the snapshot that the leader is sending to the follower in parts, with its progress, or nullptr.
const raft::SnapshotTransfer* snapshot_in_progress(const raft::Node& leader, raft::NodeId follower);

// Returns whether the leader's next message completes the follower's snapshot. If the snapshot is sent in parts, each
// part after the first waits for a reply. Requires that the follower needs a snapshot.
bool completes_snapshot(const sim::World& world, const raft::Node& leader, raft::NodeId follower);

// Returns whether the leader's next message gives the follower the log up to `index`, along with the leader's commit
// index that far. Requires that the messages arrive.
bool next_send_covers(const sim::World& world, const raft::Node& leader, raft::NodeId follower, raft::Index index);

} // namespace why
