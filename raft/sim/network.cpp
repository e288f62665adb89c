#include "raft/sim/network.h"

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <utility>

namespace sim::inline abi {
namespace {

constexpr std::uint8_t kNoGroup = raft::kMaxNodes; // larger than any group number

// Enough for the traffic of a few nodes, so that compaction is rare.
constexpr std::size_t kMinCapacity = 32;

// After a burst of traffic, a capacity above this is released.
constexpr std::size_t kMaxIdleCapacity = 1024;

// Adds `node` and all nodes connected to it in either direction to `group`.
void flood_fill(const Cuts& cuts, std::size_t nodes, std::size_t node, std::uint8_t group, Groups& groups) {
    groups.by_node[node] = group;
    for (std::size_t other = 0; other < nodes; ++other) {
        const bool connected = !cuts[node][other] || !cuts[other][node];
        if (groups.by_node[other] == kNoGroup && connected) flood_fill(cuts, nodes, other, group, groups);
    }
}

// Returns the position at which the link's latency is stored or would be inserted.
auto latency_lower_bound(auto& latencies, NodeId from, NodeId to) {
    return std::ranges::lower_bound(latencies, std::pair(from, to), {},
                                    [](const auto& entry) { return std::pair(entry.from, entry.to); });
}

} // namespace

Groups groups_of(const Cuts& cuts, int nodes) {
    const auto count = static_cast<std::size_t>(nodes);
    Groups groups{.count = 0, .by_node = {}};
    for (std::size_t node = 0; node < count; ++node)
        groups.by_node[node] = kNoGroup;
    for (std::size_t node = 0; node < count; ++node) {
        if (groups.by_node[node] == kNoGroup) flood_fill(cuts, count, node, groups.count++, groups);
    }
    return groups;
}

raft::NodeSet members_from(raft::NodeSet members, raft::NodeId first, int count) {
    raft::NodeSet found;
    for (int i = 0; i < raft::kMaxNodes && found.size() < count; ++i) {
        const auto node = static_cast<raft::NodeId>((first + i) % raft::kMaxNodes);
        if (members.contains(node)) found.insert(node);
    }
    return found;
}

Partition partition_members(raft::NodeSet members, raft::NodeId first, int count, int nodes) {
    const raft::NodeSet separated = members_from(members, first, count);
    Partition partition;
    for (raft::NodeId node = 0; node < nodes; ++node)
        partition.group[node] = separated.contains(node) ? 0 : 1;
    return partition;
}

Progress progress_at(const InFlight& in_flight, Time now) {
    if (in_flight.due == kNever) return in_flight.progress;
    const Progress last =
        in_flight.progress == Progress{} ? Progress{0, in_flight.due - in_flight.sent} : in_flight.progress;
    const Time moved = std::clamp<Time>(now - (in_flight.due - last.remaining), 0, last.remaining);
    return {last.elapsed + moved, last.remaining - moved};
}

MessagesInFlight::MessagesInFlight(const MessagesInFlight& other) : count_(other.count_) {
    slots_.reserve(count_);
    for (const Slot& slot : other.slots_) {
        if (!slot.removed) slots_.push_back(slot);
    }
}

[[gnu::noinline]] const MessagesInFlight::Slot* MessagesInFlight::search(MessageId id) const {
    const auto slot = std::ranges::lower_bound(slots_, id, {}, [](const Slot& entry) { return entry.in_flight.id; });
    return slot != slots_.end() && slot->in_flight.id == id ? &*slot : nullptr;
}

// Compacts only if at least half of the slots are removed, so that on average a message is moved at most once.
[[gnu::noinline]] void MessagesInFlight::ensure_capacity() {
    if (count_ == 0) {
        slots_.clear();
        if (slots_.capacity() > kMaxIdleCapacity) slots_.shrink_to_fit();
    }
    if (slots_.size() < slots_.capacity()) return;
    if (slots_.size() >= kMinCapacity && 2 * count_ <= slots_.size()) {
        std::erase_if(slots_, [](const Slot& slot) { return slot.removed; });
    } else {
        slots_.reserve(std::max(kMinCapacity, 2 * slots_.size()));
    }
}

bool operator==(const MessagesInFlight& a, const MessagesInFlight& b) {
    return a.size() == b.size() &&
           std::equal(a.begin(), a.end(), b.begin(), [](const InFlight* x, const InFlight* y) { return *x == *y; });
}

[[gnu::noinline]] const Range* Network::find_latency(NodeId from, NodeId to) const {
    const auto it = latency_lower_bound(latencies_, from, to);
    const bool exists = it != latencies_.end() && it->from == from && it->to == to;
    return exists ? &it->range : nullptr;
}

void Network::set_latency(NodeId from, NodeId to, const std::optional<Range>& range) {
    const auto it = latency_lower_bound(latencies_, from, to);
    const bool exists = it != latencies_.end() && it->from == from && it->to == to;
    if (exists && range) {
        it->range = *range;
    } else if (exists) {
        latencies_.erase(it);
    } else if (range) {
        latencies_.insert(it, {from, to, *range});
    }
}

std::optional<InFlight> Network::take(MessageId id) {
    if (find(id) == nullptr) return std::nullopt;
    InFlight& slot = messages_.take(id);
    InFlight removed = std::move(slot);
    if (removed.due != kNever) {
        ++stale_keys_;
        drop_stale_keys();
    }
    return removed;
}

void Network::delay(MessageId id, Time now, Time by) {
    InFlight& in_flight = messages_.at(id);
    assert(in_flight.due != kNever);
    in_flight.progress = progress_at(in_flight, now);
    in_flight.due += by;
    queue_.erase_if([id](const DueQueue::Key& key) { return key.number == id; });
    queue_.push(in_flight.due, id);
    if (stale_keys_ > 0) drop_stale_keys(); // a stale key may be at the top now
}

void Network::freeze(Time now) {
    for (const InFlight* message : messages_) {
        if (message->due == kNever) continue;
        InFlight& in_flight = messages_.at(message->id);
        in_flight.progress = progress_at(in_flight, now);
        in_flight.frozen = {in_flight.progress.elapsed, in_flight.due - now};
        in_flight.due = kNever;
    }
    queue_ = {};
    stale_keys_ = 0;
}

void Network::unfreeze(MessageId id, Time now, Time full_latency) {
    InFlight& in_flight = messages_.at(id);
    assert(in_flight.due == kNever);
    if (!in_flight.frozen.has_started()) in_flight.progress = {0, full_latency};
    in_flight.due = now + (in_flight.frozen.has_started() ? in_flight.frozen.remaining : full_latency);
    in_flight.frozen = {};
    queue_.push(in_flight.due, id);
}

// Restores the invariant: the top of the queue is live, and at most about half of the keys are stale.
[[gnu::noinline]] void Network::drop_stale_keys() {
    const auto is_stale = [&](const DueQueue::Key& key) { return find(key.number) == nullptr; };
    if (stale_keys_ > messages_.size()) {
        queue_.erase_if(is_stale);
        stale_keys_ = 0;
    }
    while (!queue_.empty() && is_stale(queue_.next())) {
        queue_.pop();
        --stale_keys_;
    }
}

bool operator==(const Network& a, const Network& b) {
    return a.links_ == b.links_ && a.latencies_ == b.latencies_ && a.client_loss_percent == b.client_loss_percent &&
           a.duplicate_percent == b.duplicate_percent && a.next_id_ == b.next_id_ && a.messages_ == b.messages_;
}

} // namespace sim::inline abi
