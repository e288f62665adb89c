#include <algorithm>
#include <cassert>
#include <utility>

#include "raft/sim/simulator.h"

namespace sim::inline abi {
namespace {

// Returns the node's first write that is not on disk yet: the one in progress, or the next to start.
auto first_unwritten(auto& writes, NodeId node) {
    return std::ranges::find_if(writes, [&](const DiskWrite& write) { return write.node == node && !write.written; });
}

// Returns the node's last write, or nullptr if it has none.
DiskWrite* newest_write(std::vector<DiskWrite>& writes, NodeId node) {
    const auto newest =
        std::find_if(writes.rbegin(), writes.rend(), [&](const DiskWrite& write) { return write.node == node; });
    return newest == writes.rend() ? nullptr : &*newest;
}

} // namespace

NodeTimer earliest_write(const World& world) {
    NodeTimer earliest;
    for (const DiskWrite& write : world.writes) {
        if (!write.written && write.due < earliest.due) earliest = {write.due, write.node};
    }
    return earliest;
}

bool has_writes(const World& world, NodeId node) {
    return std::ranges::find(world.writes, node, &DiskWrite::node) != world.writes.end();
}

// A disk counts as slow while it has pending writes, even if the disk time has since been set to zero.
raft::Options options_of(const World& world, NodeId node) {
    raft::Options options = effective_options(world.config);
    if (options.extensions.contains(raft::Rule::CheckQuorum))
        options.heartbeats_in_timeout = heartbeats_in_timeout(world, node);
    options.slow_disk = disk_time(world, node) > 0 || has_writes(world, node);
    return options;
}

// Queues a write of the node's persistent state. If a write already waits behind the one in progress, it is updated.
void Simulator::queue_write(const Server& server) {
    const raft::Node& node = server.node;
    const auto in_progress = first_unwritten(world_.writes, node.id);
    const bool idle = in_progress == world_.writes.end();
    DiskWrite* write = idle ? nullptr : newest_write(world_.writes, node.id);
    const bool needs_new_write = write == nullptr || write == &*in_progress;
    if (needs_new_write) {
        write = &world_.writes.emplace_back();
        write->node = node.id;
    }
    write->contents = {node.current_term, raft::persisted_vote(node), node.log, node.snapshot};
    write->cause = cause_;
    if (idle) begin_write(*write);
}

void Simulator::begin_write(DiskWrite& write) {
    if (world_.config.time_mode == TimeMode::Manual) return;
    write.due = world_.now + disk_time(world_, write.node);
    if (write.due < next_write_.due) next_write_ = {write.due, write.node};
}

// A message may depend on anything that the node has persisted, so it must not overtake a write. With SendWhileWriting,
// a leader's AppendEntries may overtake one: it promises nothing, and the leader's term has been on disk since it
// requested votes.
void Simulator::hold_messages(NodeId node) {
    const bool sends_entries_early = sends_while_writing(node);
    DiskWrite* write = newest_write(world_.writes, node);
    for (raft::Message& message : effects_.messages) {
        if (sends_entries_early && std::holds_alternative<raft::AppendEntries>(message.body)) {
            send(std::move(message));
        } else {
            write->held.push_back({cause_, std::move(message)});
        }
    }
}

bool Simulator::sends_while_writing(NodeId node) const {
    return world_.servers[node].node.options.extensions.contains(raft::Rule::SendWhileWriting);
}

// The disk keeps working while the process is paused.
void Simulator::end_write(NodeId node) {
    end_write(node, first_unwritten(world_.writes, node)->cause);
}

void Simulator::end_write_manually(NodeId node) {
    end_write(node, cause_);
}

void Simulator::end_write(NodeId node, std::uint64_t cause) {
    const auto write = first_unwritten(world_.writes, node);
    assert(write != world_.writes.end());
    raft::Disk& disk = world_.servers[node].disk;
    const raft::Term term_before = disk.current_term;
    disk = write->contents;
    // With this mistake the disk keeps its old term. `write->contents` must keep the new one, because the node
    // recognizes its Stored event by that term.
    if (world_.config.options.mistakes.has(raft::MistakeInfo::WritesNoTerm)) disk.current_term = term_before;
    write->written = true;
    write->due = world_.now;
    write->frozen = {};
    write->cause = emit(node, DiskWritten{disk.current_term, disk.log.last_index(), disk.voted_for}, cause);
    const auto next = first_unwritten(world_.writes, node);
    if (next != world_.writes.end()) begin_write(*next);
    next_write_ = earliest_write(world_);
    if (!world_.servers[node].paused) handle_finished_write(node);
}

Time Simulator::unhandled_write_time(NodeId node) const {
    const auto first = std::ranges::find(world_.writes, node, &DiskWrite::node);
    return first != world_.writes.end() && first->written ? first->due : kNever;
}

// Sends the held messages in order, before any that result from the Stored event.
void Simulator::handle_finished_write(NodeId node) {
    const auto first = std::ranges::find(world_.writes, node, &DiskWrite::node);
    assert(first != world_.writes.end() && first->written);
    DiskWrite write = std::move(*first);
    world_.writes.erase(first);
    for (DiskWrite::HeldMessage& held : write.held) {
        cause_ = held.cause;
        send(std::move(held.message));
    }
    step(node, raft::Stored{write.contents.current_term, write.contents.log.last_index()}, write.cause);
    // If the disk time was set to zero, that takes effect once no write is pending.
    world_.servers[node].node.options = options_of(world_, node);
}

// Returns the number of held messages that are lost with the writes.
std::uint32_t Simulator::drop_writes(NodeId node) {
    std::uint32_t held = 0;
    std::erase_if(world_.writes, [&](const DiskWrite& write) {
        if (write.node != node) return false;
        held += static_cast<std::uint32_t>(write.held.size());
        return true;
    });
    return held;
}

} // namespace sim::inline abi
