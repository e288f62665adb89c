#include "raft/why/answers/retransmission.h"

#include <algorithm>
#include <variant>

#include "raft/core/message.h"
#include "raft/sim/logs.h"
#include "raft/why/answers/coming.h"
#include "raft/why/answers/missing_copy.h"

namespace why {
namespace {

// Returns whether the follower's log contains this entry of the leader.
bool has_entry(const sim::World& world, const raft::Node& leader, raft::NodeId follower, raft::Index index) {
    return sim::contains_entry(world.servers[follower].node.log, {index, leader.log.term_at(index)});
}

} // namespace

Hindrance reason_without_progress(const sim::World& world, const raft::Node& leader, raft::NodeId follower) {
    const auto reports_progress = [&](const raft::Message& message) {
        if (message.from != follower || message.to != leader.id || message.term != leader.current_term) return false;
        const auto* reply = std::get_if<raft::AppendEntriesReply>(&message.body);
        const auto* part = std::get_if<raft::InstallSnapshotReply>(&message.body);
        return (reply != nullptr && !reply->success) || (part != nullptr && part->next_part > 1) ||
               raft::acknowledged_by(message.body).value_or(0) > leader.match_index[follower];
    };
    const Hindrance return_path = hindrance_of_link(world, follower, leader.id);
    if (return_path != Hindrance::None && !find_coming(world, reports_progress)) return return_path;
    // A rejection still counts as progress.
    const raft::Index previous = std::min(leader.next_index[follower] - 1, leader.log.last_index());
    const bool acknowledges = previous < leader.snapshot.last_index() || has_entry(world, leader, follower, previous);
    const bool counts = !acknowledges || !is_off(world, raft::Rule::MatchWhatIsAcknowledged);
    return counts ? Hindrance::None : Hindrance::NotCounted;
}

const raft::SnapshotTransfer* snapshot_in_progress(const raft::Node& leader, raft::NodeId follower) {
    const auto sending = std::ranges::find(leader.outgoing_snapshots, follower, &raft::SnapshotTransfer::peer);
    return sending == leader.outgoing_snapshots.end() ? nullptr : &*sending;
}

bool completes_snapshot(const sim::World& world, const raft::Node& leader, raft::NodeId follower) {
    const std::uint64_t parts = leader.options.snapshot_parts;
    const raft::SnapshotTransfer& received = world.servers[follower].node.incoming_snapshot;
    const raft::SnapshotTransfer* sending = snapshot_in_progress(leader, follower);
    return parts == 1 || (sending != nullptr && sending->next_part == parts &&
                          received == raft::SnapshotTransfer{leader.id, parts, sending->snapshot});
}

bool next_send_covers(const sim::World& world, const raft::Node& leader, raft::NodeId follower, raft::Index index) {
    const raft::Index previous = std::min(leader.next_index[follower] - 1, leader.log.last_index());
    // A node that has the last entry covered by the snapshot takes nothing from it (Figure 13, 6).
    if (const raft::Index covered = leader.snapshot.last_index(); previous < covered) {
        return index <= covered && !has_entry(world, leader, follower, covered) &&
               completes_snapshot(world, leader, follower);
    }
    const bool accepts =
        has_entry(world, leader, follower, previous) || is_off(world, raft::Rule::AppendOnlyIfPreviousMatches);
    const raft::Index max_entries = leader.options.max_entries;
    return accepts && (max_entries == 0 || index <= previous + max_entries);
}

} // namespace why
