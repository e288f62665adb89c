// One Raft node, as a pure state machine. Its order and names follow Figure 2 of the extended Raft paper.
#pragma once

#include <array>
#include <cstdint>
#include <variant>
#include <vector>

#include "raft/core/configuration.h"
#include "raft/core/effects.h"
#include "raft/core/log.h"
#include "raft/core/message.h"
#include "raft/core/mistakes.h"
#include "raft/core/rules.h"
#include "raft/core/state_machine.h"
#include "raft/core/types.h"

namespace raft::inline abi {

// When a leader sends new entries. Both are valid Raft; most systems send them at once.
enum class Replicate : std::uint8_t { Heartbeat, AtOnce };

// How a leader decreases next_index after a log mismatch.
enum class BackUp : std::uint8_t {
    ByOne,     // by one entry, or to the end of the follower's log if that is further back
    ByTerm,    // as ByOne, and past the entire conflicting term (end of §5.3)
    Decrement, // by exactly one entry, as in Figure 2
};

// Settings that are the same for every node of a cluster.
struct Options {
    std::uint8_t nodes = 5; // 1 to kMaxNodes
    Replicate replicate = Replicate::Heartbeat;
    BackUp back_up = BackUp::ByOne;
    std::uint32_t max_entries = 0;           // per AppendEntries; 0: no limit
    std::uint32_t snapshot_every = 0;        // applied entries between snapshots; 0: only on request
    std::uint32_t snapshot_parts = 1;        // messages per snapshot, at least 1
    bool slow_disk = false;                  // writes complete with a Stored event, not immediately
    RuleSet disabled_rules;                  // rules that the user disabled to see what breaks
    RuleSet extensions;                      // the enabled rules beyond Figure 2
    NodeSet initial_members;                 // the initial configuration (§6); empty: all nodes
    std::uint32_t heartbeats_in_timeout = 0; // per minimum election timeout; set only if leaders need it
    MistakeSet mistakes;                     // classic bugs that the user gave to every node
    RuleSet undermined_rules;                // rules that no longer protect, because a disk has lost data in this run

    // Returns whether the guarantees of the paper apply to the cluster.
    bool is_correct_raft() const { return disabled_rules.empty() && mistakes.empty() && undermined_rules.empty(); }
    // The rules on which the cluster cannot rely: they are disabled, broken by a mistake, or undermined.
    RuleSet broken_rules() const {
        return RuleSet(disabled_rules.bits() | mistakes.rules().bits() | undermined_rules.bits());
    }

    friend bool operator==(const Options&, const Options&) = default;
};

// The members with which the cluster begins.
inline NodeSet initial_members(const Options& options) {
    return options.initial_members.empty() ? NodeSet::first(options.nodes) : options.initial_members;
}

// What survives a crash (Figure 2, "Persistent state on all servers").
struct Disk {
    Term current_term = 0;
    NodeId voted_for = kNobody;
    Log log;
    Snapshot snapshot;

    friend bool operator==(const Disk&, const Disk&) = default;
};

// A client request that this node accepted as leader and has not answered yet.
struct PendingRequest {
    Index index = 0; // of its last entry in the log
    ClientId client = 0;
    RequestNumber request = 0;

    friend bool operator==(const PendingRequest&, const PendingRequest&) = default;
};

// The state of a leadership transfer on the leader (thesis 3.10).
struct LeadershipTransfer {
    NodeId transferee = kNobody; // kNobody: no transfer is in progress
    bool timeout_now_sent = false;
    std::uint32_t heartbeats_left = 0; // until the transfer is aborted

    friend bool operator==(const LeadershipTransfer&, const LeadershipTransfer&) = default;
};

// A GET that the leader answers without a log entry (§8), once it has applied the log up to `index` and a majority has
// confirmed `round` or a later one.
struct WaitingRead {
    ClientId client = 0;
    RequestNumber request = 0;
    Index index = 0; // 0: unknown until an entry of the leader's term is committed
    Round round = 0; // the first round that began after the request arrived

    friend bool operator==(const WaitingRead&, const WaitingRead&) = default;
};

// The progress of a snapshot that is sent in several parts (Figure 13), on the leader or on the follower.
struct SnapshotTransfer {
    NodeId peer = kNobody; // the node at the other end
    std::uint64_t next_part = 1;
    Snapshot snapshot;

    friend bool operator==(const SnapshotTransfer&, const SnapshotTransfer&) = default;
};

// The leader's record of a joining server that stays behind the commit index (thesis 4.2.1). A round ends when the
// server has every entry that the leader had when the round began.
struct CatchUp {
    NodeId server = kNobody;
    Index round_end = 0;
    std::uint32_t rounds = 0;          // completed since the server last had every committed entry
    std::uint32_t heartbeats_left = 0; // until the present round has taken an election timeout
    bool last_round_in_time = false;

    friend bool operator==(const CatchUp&, const CatchUp&) = default;
};

// Which nodes do not reply to the leader. It measures that in intervals, which end with each heartbeat. While new
// entries postpone the heartbeat, an interval ends after a round trip instead.
struct Silence {
    NodeSet awaited;      // nodes that have not replied in this interval
    NodeSet silent;       // nodes that have not replied in the one before either
    Index round_trip = 0; // the first entry sent in this interval; its commit completes a round trip

    friend bool operator==(const Silence&, const Silence&) = default;
};

// The leader's state for reads without a log entry.
struct Reads {
    Round round = 0;                          // the latest round
    std::array<Round, kMaxNodes> confirmed{}; // the latest round that each node replied to
    std::vector<WaitingRead> waiting;         // in order of arrival
    bool lease_revoked = false;               // after TimeoutNow, voters no longer honor the lease

    friend bool operator==(const Reads&, const Reads&) = default;
};

struct Node {
    NodeId id = 0;
    Options options;

    // Persistent state on all servers.
    Term current_term = 0;
    NodeId voted_for = kNobody;
    Log log;           // a node reads none of the entries that the snapshot covers, except the last one's term
    Snapshot snapshot; // covers only applied entries
    // The newest configuration in the log applies, whether or not it is committed (§6). Index 0 means the initial one.
    Configuration configuration;
    Index configuration_index = 0;

    // Volatile state on all servers.
    Index commit_index = 0;
    Index last_applied = 0;
    Role role = Role::Follower;
    NodeId leader = kNobody; // the leader of current_term, as far as this node knows
    StateMachine machine;
    std::vector<PendingRequest> pending_requests; // sorted by index
    SnapshotTransfer incoming_snapshot;           // the snapshot being received; lost on restart

    // Volatile state on candidates.
    NodeSet votes_granted;
    NodeSet votes_refused;
    std::uint8_t repeated_votes = 0; // counted only by Mistake::CountsVotesNotVoters

    // The replies during Pre-Vote, including the node's own pre-vote. Empty at other times.
    struct PreVotes {
        NodeSet granted;
        NodeSet refused;
        friend bool operator==(const PreVotes&, const PreVotes&) = default;
    };
    PreVotes pre_votes;

    // Volatile state on leaders, indexed by node; all 0 in other roles. The leader's own match_index is its last index
    // on disk.
    std::array<Index, kMaxNodes> next_index{};
    std::array<Index, kMaxNodes> match_index{};
    NodeSet recently_active;                  // nodes that replied since the last quorum check
    std::uint32_t heartbeats_since_check = 0; // heartbeats sent since that check
    NodeSet target_members;                   // the goal of the membership change in progress, or empty
    bool use_joint_consensus = false;         // for that change
    std::uint32_t heartbeats_per_round = 0;   // for that change: the election timeout, as a number of heartbeats
    std::vector<CatchUp> catching_up;
    Silence silence;
    LeadershipTransfer transfer;
    Reads reads;                                      // used only for reads without a log entry
    std::vector<SnapshotTransfer> outgoing_snapshots; // at most one per follower; some may be obsolete

    friend bool operator==(const Node&, const Node&) = default;
};

// The events that a node handles.
struct Received {
    const Message& message;
    // The minimum election timeout has elapsed since the timer was armed, so the node no longer assumes that it has a
    // leader.
    bool election_timeout_elapsed = false;
    // Used only for lease reads (thesis 6.4.1). On a leader, it means that by the leader's clock no other leader can
    // have been elected yet. On another node, it means that its promise not to vote during the lease still holds, even
    // if a restart made it forget that promise.
    bool lease = false;
};
struct TimerFired {}; // the election or heartbeat timer
struct Started {};    // the process starts, for the first time or after a crash

struct SnapshotRequested {}; // by the user

struct MembershipChangeRequested { // only a leader acts on it (§6)
    NodeSet members;
    bool one_at_a_time = true;    // otherwise all at once, by joint consensus
    std::uint32_t heartbeats = 0; // per election timeout: how long a round of catching up may take
};

struct TransferRequested { // asks a leader to transfer leadership to a member (thesis 3.10)
    NodeId to = kNobody;
    std::uint32_t heartbeats = 0; // how long to wait before aborting: the number of heartbeats in an election timeout
};

struct Stored { // a slow disk finished writing the state in `term`, with the log up to `last_index`
    Term term = 0;
    Index last_index = 0;
};

using Event = std::variant<Received, TimerFired, Started, Stored, SnapshotRequested, MembershipChangeRequested,
                           TransferRequested>;

// Returns the fact that describes the required majority in an explanation.
inline FactValue majority_fact(const Node& node, const Quorum& quorum) {
    switch (quorum.group) {
        case Quorum::Group::OldMembers: return {Fact::OldMembers, static_cast<std::uint64_t>(quorum.members)};
        case Quorum::Group::NewMembers: return {Fact::NewMembers, static_cast<std::uint64_t>(quorum.members)};
        case Quorum::Group::Members: break;
    }
    if (quorum.members == node.options.nodes) return {Fact::Needed, quorum.needed};
    return {Fact::Members, static_cast<std::uint64_t>(quorum.members)};
}

// Returns whether the leader sends its log to the server, which it does for members and joining servers.
inline bool replicates_to(const Node& node, NodeId server) {
    return node.configuration.contains(server) || node.target_members.contains(server);
}

// Returns the term of the last entry that the node knows to be committed. Returns 0 if there is none, or if a disabled
// rule caused the log to lose it.
inline Term committed_term(const Node& node) {
    return node.commit_index <= node.log.last_index() ? node.log.term_at(node.commit_index) : 0;
}

// Returns whether this leader is transferring leadership.
inline bool is_transferring(const Node& node) {
    return node.transfer.transferee != kNobody;
}

// Returns whether the node is collecting pre-votes.
inline bool is_pre_candidate(const Node& node) {
    return node.pre_votes.granted.contains(node.id);
}

// Returns whether the node makes the mistake. If an event should report the mistake, call errs() instead.
inline bool makes(const Node& node, Mistake mistake) {
    return node.options.mistakes.contains(mistake);
}

// Returns whether the node makes the mistake and the mistake `matters` in this case. If so, the step's next event
// reports the mistake, and reports `rule` as ignored. The engine implements each mistake as `if (errs(…))`, followed by
// what the node does wrong.
inline bool errs(const Node& node, Mistake mistake, Rule rule, bool matters, Effects& out) {
    if (!makes(node, mistake) || !matters) [[likely]] {
        return false;
    }
    out.ignore(rule, mistake);
    return true;
}

// This overload reports the rule that kMistakes lists for the mistake.
inline bool errs(const Node& node, Mistake mistake, bool matters, Effects& out) {
    return errs(node, mistake, info(mistake).rule, matters, out);
}

// Returns how many votes win an election, or copies commit an entry, in a group of this size. That is a majority,
// unless a mistake accepts half.
inline int quorum_size(const Options& options, int members) {
    return options.mistakes.has(MistakeInfo::AcceptsHalf) ? (members + 1) / 2 : majority_of(members);
}

// The vote as the node writes it to disk.
inline NodeId persisted_vote(const Node& node) {
    return node.options.mistakes.has(MistakeInfo::WritesNoVote) ? kNobody : node.voted_for;
}

// Handles one event. This is the only function that changes a node. Afterwards `out` holds what the caller must do:
// first persist, then send.
//
// With a slow disk, the messages of a step must wait until all earlier writes are complete, so that a node never votes,
// acknowledges or requests votes based on state that a crash could undo. The exception is AppendEntries if
// SendWhileWriting is enabled. A node counts its own vote and its own log only after a Stored event confirms them.
void step(Node& node, const Event& event, Effects& out);

// Creates a node as it is when its process starts: all state that was not on disk is lost.
Node start_from(const Disk& disk, NodeId id, const Options& options);

// The part of a node's volatile state that a run may give it at the start, so that the run begins in the middle of a
// term.
struct VolatileState {
    Index commit_index = 0;  // at most the last index of the log
    NodeId leader = kNobody; // of the node's current term; it may be the node itself
    // These two are used only if the node is the leader.
    std::array<Index, kMaxNodes> next_index{};
    std::array<Index, kMaxNodes> match_index{};
};

// Like start_from, but the node has this state too, and has applied its committed entries. Its first event is Started.
Node resume_from(const Disk& disk, NodeId id, const Options& options, const VolatileState& state);

// Returns whether the disk holds all persistent state of the node, as it must before the node replies.
inline bool is_on_disk(const Node& node, const Disk& disk) {
    return node.current_term == disk.current_term && node.voted_for == disk.voted_for && node.log == disk.log &&
           node.snapshot == disk.snapshot;
}

} // namespace raft::inline abi
