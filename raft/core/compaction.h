// Log compaction (§7): a snapshot of the applied state replaces a prefix of the log. A follower that needs entries from
// that prefix receives the snapshot.
#pragma once

#include "raft/core/node.h"

namespace raft::inline abi {

// Takes a snapshot up to last_applied, unless the current snapshot already covers that index.
void take_snapshot(Node& node, Effects& out);

// Sends the snapshot to a follower whose next entry has been compacted.
void send_snapshot(Node& node, NodeId to, Effects& out);

void handle(Node& node, const Message& message, const InstallSnapshot& request, Effects& out);
void handle(Node& node, const Message& message, const InstallSnapshotReply& reply, Effects& out);

} // namespace raft::inline abi
