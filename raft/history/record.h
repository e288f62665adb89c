// The compact form in which a history stores events, so that millions of them can be kept and searched: packed records,
// and the pages that hold them.
#pragma once

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <variant>
#include <vector>

#include "raft/core/events.h"
#include "raft/core/node.h"
#include "raft/sim/input.h"
#include "raft/sim/network.h"
#include "raft/sim/trace.h"
#include "raft/sim/world.h"

namespace history::inline abi {

// Contiguous storage for the 64-bit words of a page's records. Unlike a vector, it checks its capacity only once per
// record and does not zero new space. With millions of records, those would be the main costs of writing.
class RecordWords {
  public:
    std::size_t size() const { return size_; }
    const std::uint64_t& operator[](std::size_t i) const {
        assert(i < size_);
        return words_[i];
    }

    // Returns space for up to `max_words` words. Call commit() afterwards with the end of what was written.
    std::uint64_t* prepare(std::size_t max_words) {
        if (capacity_ - size_ < max_words) reallocate(std::max(2 * capacity_, size_ + max_words));
        return words_.get() + size_;
    }
    void commit(const std::uint64_t* end) {
        size_ = static_cast<std::size_t>(end - words_.get());
        assert(size_ <= capacity_);
    }

    std::size_t capacity() const { return capacity_; }
    void reserve(std::size_t capacity) {
        if (capacity > capacity_) reallocate(capacity);
    }
    void shrink_to_fit() { reallocate(size_); }

  private:
    void reallocate(std::size_t capacity) {
        auto words = std::make_unique_for_overwrite<std::uint64_t[]>(capacity);
        std::copy_n(words_.get(), size_, words.get());
        words_ = std::move(words);
        capacity_ = capacity;
    }

    std::unique_ptr<std::uint64_t[]> words_;
    std::size_t size_ = 0;
    std::size_t capacity_ = 0;
};

// One packed event. Any further data that its kind needs is stored in the words of its page.
struct Record {
    enum class Kind : std::uint8_t { NodeEvent, Message, Timer, Disk, Client, Input };

    sim::Time at = 0;
    raft::Term term = 0;              // the node's or the message's term
    raft::Index first = 0;            // the first entry that it refers to
    raft::Index last = 0;             // the last entry; 0 if there are none
    std::uint32_t cause_distance = 0; // this event's number minus that of its cause; 0 if it has no cause
    std::uint32_t word_offset = 0;    // the index of its first word in the page; Input: its index in Page::inputs_
    raft::ClientId client = 0;        // the client involved, if any
    Kind kind = Kind::NodeEvent;
    std::uint8_t subkind = 0; // NodeEventKind, MessageEvent::Kind, raft::Timer, ClientEvent::Kind, or index in Input
    raft::NodeId node = raft::kNobody; // the affected node
    raft::NodeId peer = raft::kNobody; // the other node in a node event, a message's other end, or a client's target
    raft::Rule rule{};                 // NodeEvent: the deciding rule
    std::uint8_t flags = 0;
    std::uint8_t body = 0; // Message: the index in raft::Body; NodeEvent: the number of facts
    // The state of the node after the event, or of a message's sender when it was sent.
    std::uint8_t state = 0;

    // Bits of `flags`. Their meaning depends on the record's kind, so several names share a value.
    static constexpr std::uint8_t kHeld = 1;      // NodeEvent: the rule's condition was true
    static constexpr std::uint8_t kPassed = 2;    // NodeEvent: the conditions of other rules were true before it
    static constexpr std::uint8_t kAlone = 4;     // NodeEvent: a leader has nobody to send its heartbeat to
    static constexpr std::uint8_t kSnapshot = 8;  // NodeEvent: a follower gets a snapshot instead of the heartbeat
    static constexpr std::uint8_t kInParts = 16;  // NodeEvent: one part of a snapshot is sent
    static constexpr std::uint8_t kAwaited = 32;  // NodeEvent: a snapshot is sent that its receiver lacks and can get
    static constexpr std::uint8_t kRefusal = 64;  // NodeEvent: a vote was refused, and the voter gave the rule
    static constexpr std::uint8_t kIgnored = 128; // NodeEvent: a disabled rule or a mistake changed it

    static constexpr std::uint8_t kFirstReport = 4; // AdoptsTerm in a trace: the node may have had the term before

    static constexpr std::uint8_t kLost = 2;        // Message: it is or will be lost
    static constexpr std::uint8_t kDuplicate = 4;   // Message: the network's second copy
    static constexpr std::uint8_t kPositive = 8;    // Message: a reply that grants, accepts, or answers
    static constexpr std::uint8_t kFromClient = 32; // Message: it was sent by a client

    static constexpr std::uint8_t kSameAction = 1; // Input: part of the same user action as the previous input
    static constexpr std::uint8_t kReported = 2;   // Input: it comes from an imported trace, not from the user

    static constexpr std::uint8_t kManual = 16; // Timer: the user fired it; Input: in manual mode

    static constexpr std::uint8_t kFromLoad = 2;  // Client: the request belongs to a steady load
    static constexpr std::uint8_t kNoRetries = 4; // Client: the request is sent without retries

    // Bits of `state`.
    static constexpr std::uint8_t kRole = 3; // a mask: the two lowest bits hold the raft::Role
    static constexpr std::uint8_t kUp = 4;
    static constexpr std::uint8_t kPaused = 8;
    static constexpr std::uint8_t kWaitsForDisk = 16; // NodeEvent: it waits for a slow disk
    static constexpr std::uint8_t kRepeated = 32;     // NodeEvent: it repeats an earlier event
    static constexpr std::uint8_t kNoRule = 64;       // NodeEvent: no rule was reported, so `rule` is meaningless
    static constexpr std::uint8_t kObstacle = 128;    // NodeEvent: its `lasting_obstacle` is set

    bool is(std::uint8_t flag) const { return (flags & flag) != 0; }
    bool is(raft::NodeEventKind event_kind) const {
        return kind == Kind::NodeEvent && subkind == static_cast<std::uint8_t>(event_kind);
    }
    bool is(sim::MessageEvent::Kind message_kind) const {
        return kind == Kind::Message && subkind == static_cast<std::uint8_t>(message_kind);
    }
    template <class InputType>
    bool is_input() const {
        return kind == Kind::Input && subkind == sim::Input(InputType{}).index();
    }
    template <class Body>
    bool has_body() const {
        return kind == Kind::Message && body == raft::Body(std::in_place_type<Body>).index();
    }
    raft::Role role() const { return static_cast<raft::Role>(state & kRole); }
    bool up() const { return (state & kUp) != 0; }
    bool paused() const { return (state & kPaused) != 0; }
    bool waits_for_disk() const { return (state & kWaitsForDisk) != 0; }
    bool has_obstacle() const { return (state & kObstacle) != 0; }
    bool has_rule() const { return (state & kNoRule) == 0; }
};

// Returns the server's state in the format of Record::state.
std::uint8_t state_of(const sim::Server& server);

// Describes the message that an input refers to, since its id means nothing to a reader.
struct MessageRef {
    std::uint8_t body = 0; // index in raft::Body
    raft::NodeId from = raft::kNobody;
    raft::NodeId to = raft::kNobody;
};

// The records of a contiguous range of events, in order.
class Page {
  public:
    explicit Page(std::uint64_t first_number = 1) : first_number_(first_number) {}

    // Appends the next event.
    void write(const sim::World& world, const sim::TraceEvent& event);

    std::size_t size() const { return records_.size(); }
    std::span<const Record> records() const { return records_; }
    std::uint64_t number_of(std::size_t i) const { return first_number_ + i; }
    std::uint64_t number_of(const Record& record) const {
        return first_number_ + static_cast<std::uint64_t>(&record - records_.data());
    }
    std::uint64_t first_number() const { return first_number_; }
    std::uint64_t cause_of(const Record& record) const {
        return record.cause_distance == 0 ? 0 : number_of(record) - record.cause_distance;
    }

    // Accessors for the data stored outside a record. `record` must belong to this page and be of the matching kind.
    sim::MessageId message_of(const Record& record) const { return words_[record.word_offset]; }
    // For a Sent message.
    sim::Time due_of(const Record& record) const { return static_cast<sim::Time>(words_[record.word_offset + 1]); }
    // For a Lost message.
    sim::LostBy lost_by(const Record& record) const { return static_cast<sim::LostBy>(words_[record.word_offset + 1]); }
    const sim::Input& input_of(const Record& record) const { return inputs_[record.word_offset].input; }
    const sim::UnsavedState& unsaved_state_of(const Record& record) const {
        return inputs_[record.word_offset].unsaved;
    }
    // For a SetTiming input.
    const sim::Timing& timing_before(const Record& record) const { return inputs_[record.word_offset].timing_before; }
    // For an input: nullopt if it refers to no message.
    const std::optional<MessageRef>& referenced_message(const Record& record) const {
        return inputs_[record.word_offset].message;
    }
    // For an input: the cuts and the groups of connected nodes after it.
    const sim::Cuts& cuts_of(const Record& record) const { return inputs_[record.word_offset].cuts; }
    const sim::Groups& groups_of(const Record& record) const { return inputs_[record.word_offset].groups; }
    raft::NodeEvent node_event_of(const Record& record) const; // includes the entry that the event refers to, if any
    raft::RuleSet passed_rules_of(const Record& record) const; // NodeEvent::passed alone, which is faster
    raft::NodeSet holders_of(const Record& record) const; // the nodes that stored the entry, as far as the node knew
    sim::ClientEvent client_event_of(const Record& record) const;

    // reserve_like() prepares for about as much data as `other` holds. Call shrink_to_fit() after the last write.
    void reserve_like(const Page& other);
    void shrink_to_fit();

  private:
    void write_node_event(const sim::World& world, const raft::NodeEvent& event, Record& record);
    void write_message(const sim::World& world, const sim::MessageEvent& event, Record& record);
    void write_other(const sim::World& world, const sim::TraceEvent& event, Record& record);

    std::uint64_t first_number_;
    std::vector<Record> records_;
    RecordWords words_;
    struct StoredInput {
        sim::Input input;
        sim::UnsavedState unsaved;
        sim::Timing timing_before;
        std::optional<MessageRef> message;
        sim::Cuts cuts;
        sim::Groups groups;
    };
    std::vector<StoredInput> inputs_;
};

} // namespace history::inline abi
