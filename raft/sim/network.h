// The simulated network: links, partitions and messages in flight.
#pragma once

#include <algorithm>
#include <array>
#include <bitset>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <utility>
#include <vector>

#include "raft/core/message.h"
#include "raft/core/types.h"
#include "raft/sim/due_queue.h"
#include "raft/sim/input.h"
#include "raft/sim/time.h"

namespace sim::inline abi {

// --- Cuts and partitions ---

using Cuts = std::array<std::bitset<raft::kMaxNodes>, raft::kMaxNodes>; // by sender, then receiver

// The connected components of the network: no message passes between groups in either direction.
struct Groups {
    std::uint8_t count = 1;
    // Each node's group; groups are numbered in the order of their first nodes.
    std::array<std::uint8_t, raft::kMaxNodes> by_node{};

    friend bool operator==(const Groups&, const Groups&) = default;
};

Groups groups_of(const Cuts& cuts, int nodes);

// Returns `count` members, starting at `first` and wrapping around.
raft::NodeSet members_from(raft::NodeSet members, raft::NodeId first, int count);
// Returns a partition that separates those members from all other nodes.
Partition partition_members(raft::NodeSet members, raft::NodeId first, int count, int nodes);

// --- Messages in flight ---

// How far a message has travelled, measured in time, for drawing it. A delayed message continues from where it stopped.
struct Progress {
    Time elapsed = 0;
    Time remaining = 0;

    friend bool operator==(const Progress&, const Progress&) = default;
};

struct InFlight {
    InFlight() = default;
    InFlight(MessageId number, raft::Message&& body) : id(number), message(std::move(body)) {}

    MessageId id = 0;
    Time sent = 0;
    std::uint64_t cause = 0; // the number of its send event
    Time due = kNever;       // when it arrives or is lost; kNever in manual mode
    Frozen frozen;           // the remaining time in manual mode
    Progress progress;       // as of the last freeze, delay or resume; zero if there was none
    bool lost = false;       // it will not arrive, but disappears halfway, at `due`
    bool cut = false;        // lost because its link was cut when it was sent, not by chance; only for reporting
    bool duplicate = false;  // the network's second copy of a message
    // The sender's role when it was sent. Only for display: no rule reads it.
    raft::Role sender_role = raft::Role::Follower;
    Groups groups; // the partition at the time of sending, if the link was cut
    raft::Message message;

    friend bool operator==(const InFlight&, const InFlight&) = default;
};

// Returns the message's progress at `now`.
Progress progress_at(const InFlight& in_flight, Time now);

// Messages sorted by id. A removed message stays in its slot until the space is needed; copies of the container omit
// it.
class MessagesInFlight {
    struct Slot {
        Slot(MessageId id, raft::Message&& message) : in_flight(id, std::move(message)) {}

        InFlight in_flight;
        bool removed = false;
    };

  public:
    class Iterator {
      public:
        using iterator_category = std::forward_iterator_tag;
        using value_type = const InFlight*;
        using difference_type = std::ptrdiff_t;
        using pointer = const InFlight* const*;
        using reference = const InFlight*;

        Iterator() = default;
        const InFlight* operator*() const { return &slot_->in_flight; }
        Iterator& operator++() {
            ++slot_;
            skip_removed();
            return *this;
        }
        Iterator operator++(int) {
            const Iterator before = *this;
            ++*this;
            return before;
        }
        friend bool operator==(const Iterator& a, const Iterator& b) { return a.slot_ == b.slot_; }

      private:
        friend class MessagesInFlight;
        Iterator(const Slot* slot, const Slot* end) : slot_(slot), end_(end) { skip_removed(); }
        void skip_removed() {
            while (slot_ != end_ && slot_->removed)
                ++slot_;
        }

        const Slot* slot_ = nullptr;
        const Slot* end_ = nullptr;
    };

    MessagesInFlight() = default;
    MessagesInFlight(const MessagesInFlight& other);
    MessagesInFlight(MessagesInFlight&&) = default;
    MessagesInFlight& operator=(const MessagesInFlight& other) { return *this = MessagesInFlight(other); }
    MessagesInFlight& operator=(MessagesInFlight&&) = default;
    ~MessagesInFlight() = default;

    std::size_t size() const { return count_; }
    bool empty() const { return count_ == 0; }
    Iterator begin() const { return {slots_.data(), slots_.data() + slots_.size()}; }
    Iterator end() const { return {slots_.data() + slots_.size(), slots_.data() + slots_.size()}; }
    const InFlight* front() const { return *begin(); }

    // Returns nullptr if no message with this id is in flight.
    const InFlight* find(MessageId id) const {
        const Slot* slot = find_slot(id);
        return slot != nullptr && !slot->removed ? &slot->in_flight : nullptr;
    }

    // Adds a message whose id is higher than all earlier ones. The caller fills in the other fields.
    InFlight& add(MessageId id, raft::Message&& message = {}) {
        if (count_ == 0 || slots_.size() == slots_.capacity()) ensure_capacity();
        ++count_;
        return slots_.emplace_back(id, std::move(message)).in_flight;
    }

    // Removes a message, which must be in flight. It stays readable until the next add().
    InFlight& take(MessageId id) {
        assert(find(id) != nullptr);
        Slot& slot = *const_cast<Slot*>(find_slot(id));
        slot.removed = true;
        --count_;
        return slot.in_flight;
    }

    // Gives mutable access to a message, which must be in flight.
    InFlight& at(MessageId id) {
        assert(find(id) != nullptr);
        return const_cast<Slot*>(find_slot(id))->in_flight;
    }

    friend bool operator==(const MessagesInFlight& a, const MessagesInFlight& b);

  private:
    // Also finds removed messages. Ids are usually consecutive, so try direct indexing first.
    const Slot* find_slot(MessageId id) const {
        if (slots_.empty()) return nullptr;
        const std::size_t offset = id - slots_.front().in_flight.id; // wraps around for an id below the first
        const Slot* slot = offset < slots_.size() ? slots_.data() + offset : nullptr;
        if (slot == nullptr || slot->in_flight.id != id) [[unlikely]] {
            slot = search(id);
        }
        return slot;
    }
    const Slot* search(MessageId id) const;
    void ensure_capacity();

    std::vector<Slot> slots_; // sorted by id
    std::size_t count_ = 0;   // excludes removed messages
};

// A summary of a message that has the same form for every body type. Used for records and for drawing past messages.
struct MessageSummary {
    raft::Index first = 0; // the first entry that it refers to
    raft::Index last = 0;  // the last entry; 0 if there are none
    raft::ClientId client = 0;
    bool positive = true; // false for a reply that refuses or fails
};

struct SummarizeMessage {
    MessageSummary operator()(const raft::RequestVote&) const { return {}; }
    MessageSummary operator()(const raft::RequestVoteReply& reply) const { return {.positive = reply.vote_granted}; }
    MessageSummary operator()(const raft::RequestPreVote&) const { return {}; }
    MessageSummary operator()(const raft::RequestPreVoteReply& reply) const { return {.positive = reply.vote_granted}; }
    MessageSummary operator()(const raft::AppendEntries& request) const {
        if (request.entries.empty()) return {};
        return {.first = request.prev_log_index + 1, .last = request.prev_log_index + request.entries.size()};
    }
    MessageSummary operator()(const raft::AppendEntriesReply& reply) const {
        return {.first = reply.prev_log_index,
                .last = reply.success ? reply.match_index : reply.prev_log_index,
                .positive = reply.success};
    }
    MessageSummary operator()(const raft::InstallSnapshot& request) const {
        return {.first = 1, .last = request.snapshot.last_index()};
    }
    MessageSummary operator()(const raft::InstallSnapshotReply& reply) const {
        return {.first = reply.match_index,
                .last = reply.match_index,
                .positive = reply.match_index != 0 || reply.next_part != 0};
    }
    MessageSummary operator()(const raft::TimeoutNow&) const { return {}; }
    MessageSummary operator()(const raft::ClientRequest& request) const { return {.client = request.client}; }
    MessageSummary operator()(const raft::ClientReply& reply) const {
        return {.client = reply.client, .positive = reply.outcome == raft::Outcome::Done};
    }
};

inline MessageSummary summarize(const raft::Body& body) {
    return std::visit(SummarizeMessage{}, body);
}

// --- The network ---

// One direction of a link.
struct Link {
    bool cut = false;
    std::uint8_t loss_percent = 0;

    friend bool operator==(const Link&, const Link&) = default;
};

// The directed links between nodes, and the messages in flight.
class Network {
  public:
    Link& link(NodeId from, NodeId to) { return links_[from][to]; }
    const Link& link(NodeId from, NodeId to) const { return links_[from][to]; }

    // Returns the link's own latency, or nullptr if it uses the global one.
    const Range* latency(NodeId from, NodeId to) const { return latencies_.empty() ? nullptr : find_latency(from, to); }
    void set_latency(NodeId from, NodeId to, const std::optional<Range>& range);

    // Applies to messages to and from clients, which cuts do not affect.
    std::uint8_t client_loss_percent = 0;
    std::uint8_t duplicate_percent = 0; // applies to messages between nodes

    // Puts a message in flight and assigns it the next id.
    InFlight& send(raft::Message&& message, Time sent, Time due, bool lost, bool duplicate);

    // Returns the earliest due time, or kNever.
    Time next_due() const { return queue_.next().due; }

    // Removes the message that is due first; ties go to the one sent first. Some message must have a due time. The
    // result stays readable until the next send, which avoids a copy on the hot path.
    InFlight& take_next();

    // Removes and returns the message with this id, if it is in flight.
    std::optional<InFlight> take(MessageId id);

    // Holds a message still for `by`. It must be in flight and have a due time.
    void delay(MessageId id, Time now, Time by);

    // Freezes all messages where they are, so that none is due.
    void freeze(Time now);
    // Unfreezes one message. `full_latency` is used only if the message was sent in manual mode.
    void unfreeze(MessageId id, Time now, Time full_latency);

    // Returns the message with this id, or nullptr if it is not in flight.
    const InFlight* find(MessageId id) const { return messages_.find(id); }

    // Returns all messages in flight, sorted by id.
    const MessagesInFlight& in_flight() const { return messages_; }

    std::size_t in_flight_count() const { return messages_.size(); }
    MessageId next_id() const { return next_id_; }

    // Calls visit(…) with every member that is part of the value, which is everything except the due queue.
    template <class Visit>
    void for_each_member(Visit visit) const {
        const auto& [client_loss, duplicate, links, latencies, messages, queue, stale_keys, next_id] = *this;
        visit(client_loss, duplicate, links, latencies.size(), messages, next_id);
        for (const auto& [from, to, range] : latencies)
            visit(from, to, range);
    }

    friend bool operator==(const Network& a, const Network& b);

  private:
    struct LinkLatency {
        NodeId from;
        NodeId to;
        Range range;

        friend bool operator==(const LinkLatency&, const LinkLatency&) = default;
    };

    const Range* find_latency(NodeId from, NodeId to) const;
    void drop_stale_keys();

    std::array<std::array<Link, raft::kMaxNodes>, raft::kMaxNodes> links_{};
    std::vector<LinkLatency> latencies_; // only for links with their own latency; sorted
    MessagesInFlight messages_;
    DueQueue queue_;             // message ids; may hold stale keys of removed messages, but never at the top
    std::size_t stale_keys_ = 0; // the number of stale keys in queue_
    MessageId next_id_ = 1;
};

// Every message passes through these two, so they are inline, and their rare cases are not.

[[gnu::flatten]] inline InFlight& Network::send(raft::Message&& message, Time sent, Time due, bool lost,
                                                bool duplicate) {
    const MessageId id = next_id_++;
    if (due != kNever) queue_.push(due, id);
    InFlight& in_flight = messages_.add(id, std::move(message));
    in_flight.sent = sent;
    in_flight.due = due;
    in_flight.lost = lost;
    in_flight.duplicate = duplicate;
    return in_flight;
}

[[gnu::flatten]] inline InFlight& Network::take_next() {
    assert(!queue_.empty());
    const MessageId id = queue_.next().number;
    queue_.pop();
    InFlight& next = messages_.take(id);
    if (stale_keys_ > 0) drop_stale_keys();
    return next;
}

} // namespace sim::inline abi
