#include "raft/core/compaction.h"

#include <algorithm>
#include <utility>

#include "raft/core/client.h"
#include "raft/core/membership.h"
#include "raft/core/replication.h"

namespace raft::inline abi {
namespace {

void send_snapshot_reply(const Node& node, NodeId to, Index match_index, Effects& out) {
    out.send(node.id, to, node.current_term, InstallSnapshotReply{match_index});
}

// Returns the state of the multi-part transfer to this follower. The leader finishes the snapshot it started with even
// if it has since taken a newer one; otherwise the follower might never receive all parts of any snapshot.
SnapshotTransfer& snapshot_transfer_to(Node& node, NodeId to) {
    auto transfer = std::ranges::find(node.outgoing_snapshots, to, &SnapshotTransfer::peer);
    if (transfer == node.outgoing_snapshots.end()) transfer = node.outgoing_snapshots.insert(transfer, {.peer = to});
    if (transfer->snapshot.last_index() < node.next_index[to]) *transfer = {.peer = to, .snapshot = node.snapshot};
    return *transfer;
}

// InstallSnapshot steps 2 to 4: stores the part if it is the next one. Returns whether the snapshot is now complete.
bool store_part(Node& node, NodeId from, const InstallSnapshot& request, Effects& out) {
    SnapshotTransfer& transfer = node.incoming_snapshot;
    if (transfer.peer != from || transfer.snapshot != request.snapshot) {
        transfer = {.peer = from, .snapshot = request.snapshot};
    }
    if (request.part == transfer.next_part) ++transfer.next_part;
    return out.judge(Rule::InstallOnlyWhenComplete, transfer.next_part > request.parts,
                     {{Fact::PartsStored, transfer.next_part - 1}, {Fact::Parts, request.parts}});
}

// InstallSnapshot step 6: if the log has the snapshot's last entry, the node keeps its log, including later entries.
bool has_last_entry(const Node& node, const Snapshot& snapshot, Effects& out) {
    const Index last = snapshot.last_index();
    const Term found_term = last <= node.log.last_index() ? node.log.term_at(last) : 0;
    return out.judge(
        Rule::KeepLogAfterSnapshot, last <= node.commit_index || found_term == snapshot.last_term(),
        {{Fact::SnapshotIndex, last}, {Fact::EntryTerm, snapshot.last_term()}, {Fact::FoundTerm, found_term}});
}

// Handles a reply that requests `part`: the follower lacks it and all later parts.
void send_next_part(Node& node, NodeId to, std::uint64_t part, Effects& out) {
    if (node.next_index[to] > node.snapshot.last_index()) return; // it no longer needs a snapshot
    SnapshotTransfer& transfer = snapshot_transfer_to(node, to);
    const std::uint64_t previous_part = std::exchange(transfer.next_part, part);
    // A late reply, or one from a follower that restarted, requests an earlier part. That part is sent with the next
    // heartbeat, so that a duplicated message does not duplicate all later ones.
    if (part > previous_part) send_snapshot(node, to, out);
}

} // namespace

void take_snapshot(Node& node, Effects& out) {
    // With disabled rules, entries may have been removed from the log after they were applied.
    if (node.last_applied > node.log.last_index()) return;
    const Index snapshot_index = node.snapshot.last_index();
    if (!out.judge(Rule::TakeSnapshot, node.last_applied > snapshot_index,
                   {{Fact::LastApplied, node.last_applied}, {Fact::SnapshotIndex, snapshot_index}})) {
        return;
    }
    node.snapshot = Snapshot(node.log, node.last_applied, node.machine, configuration_at(node, node.last_applied));
    out.persist = true;
    out.emit(NodeEventKind::TakesSnapshot, node.current_term, kNobody, node.last_applied);
}

void send_snapshot(Node& node, NodeId to, Effects& out) {
    InstallSnapshot request{.snapshot = node.snapshot, .parts = node.options.snapshot_parts};
    if (request.parts > 1) {
        const SnapshotTransfer& transfer = snapshot_transfer_to(node, to);
        request.snapshot = transfer.snapshot;
        request.part = transfer.next_part;
    }
    const Index snapshot_index = node.snapshot.last_index();
    out.judge(Rule::SendSnapshot, node.next_index[to] <= snapshot_index,
              {{Fact::NextIndex, node.next_index[to]}, {Fact::SnapshotIndex, snapshot_index}});
    out.emit(NodeEventKind::SendsSnapshot, node.current_term, to, request.snapshot.last_index());
    out.send(node.id, to, node.current_term, request);
}

void handle(Node& node, const Message& message, const InstallSnapshot& request, Effects& out) {
    const Snapshot& snapshot = request.snapshot;
    const Index last = snapshot.last_index();
    if (!out.judge(Rule::InstallOnlyFromCurrentTerm, message.term >= node.current_term,
                   {{Fact::MessageTerm, message.term}, {Fact::CurrentTerm, node.current_term}})) {
        out.emit(NodeEventKind::RefusesSnapshot, node.current_term, message.from, last);
        return send_snapshot_reply(node, message.from, 0, out);
    }
    if (!accept_leader(node, message, out)) return;

    if (request.parts > 1 && last > node.commit_index) { // otherwise the snapshot is outdated
        const bool complete = store_part(node, message.from, request, out);
        out.emit(NodeEventKind::ReceivesPart, node.current_term, message.from, last);
        if (!complete) {
            return out.send(node.id, message.from, node.current_term,
                            InstallSnapshotReply{.next_part = node.incoming_snapshot.next_part});
        }
        node.incoming_snapshot = {};
    }
    if (has_last_entry(node, snapshot, out)) {
        out.emit(NodeEventKind::NeedsNoSnapshot, node.current_term, message.from, last);
        return send_snapshot_reply(node, message.from, last, out);
    }
    node.log = snapshot.covered();
    node.snapshot = snapshot;
    node.machine = snapshot.machine();
    node.commit_index = node.last_applied = last;
    refresh_configuration(node);
    out.persist = true;
    out.emit_entries(NodeEventKind::InstallsSnapshot, node.current_term, message.from, 1, last);
    answer_installed(node, out);
    send_snapshot_reply(node, message.from, last, out);
}

void handle(Node& node, const Message& message, const InstallSnapshotReply& reply, Effects& out) {
    if (!accept_reply(node, message, out)) return;
    if (reply.next_part != 0) return send_next_part(node, message.from, reply.next_part, out);
    if (!record_acknowledgment(node, message.from, reply.match_index, out)) return;
    if (should_send_remaining_entries(node, message.from)) send_append_entries(node, message.from, out);
}

} // namespace raft::inline abi
