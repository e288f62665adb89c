// The events that a node emits during a step: what it did, and the judgements of rules that explain why.
#pragma once

#include <algorithm>
#include <array>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "raft/core/configuration.h"
#include "raft/core/mistakes.h"
#include "raft/core/reflection.h"
#include "raft/core/rules.h"
#include "raft/core/types.h"

namespace raft::inline abi {

// --- Event kinds and their properties ---

enum class NodeEventKind : std::uint8_t {
    StartsElection,
    GrantsVote,
    RefusesVote,
    CountsVote,
    CountsRefusal,
    BecomesLeader,
    AdoptsTerm,
    StepsDown,
    SendsHeartbeat,
    AppendsRequest,
    RecognizesRetry,
    RedirectsClient,
    AcceptsHeartbeat,
    AppendsEntries,
    RejectsEntries,
    RemovesConflict,
    MatchAdvances,
    BacksUp,
    KeepsUncommitted, // the entry has a new replica but cannot be committed yet
    Commits,          // the leader, by counting replicas
    LearnsCommit,     // a follower, from the leader
    Applies,
    AppliesWithoutEffect, // this request, or a later one of its client, already took effect (§8)
    IgnoresStaleReply,    // from a past term or leadership
    IgnoresLateVote,      // from the current term, after the election was decided
    SkipsEntries,         // AppendMissing is disabled
    IgnoresRule,          // the node acted against a rule, and no other event of the step reports it
    TakesSnapshot,        // a snapshot covers the log up to an entry (§7)
    ErasesVote,           // the node lost a vote that it cast in this term; correct Raft never does
    // Extensions.
    RequestsPreVotes,
    GrantsPreVote,
    RefusesPreVote,
    CountsPreVote,
    CountsPreVoteRefusal,
    DisregardsCandidate,
    SendsWhileWriting, // a leader sends entries that are not on its slow disk yet
    // Snapshots.
    SendsSnapshot,
    InstallsSnapshot, // the snapshot replaces the node's log and state
    NeedsNoSnapshot,  // the node already has all entries that the snapshot covers
    RefusesSnapshot,
    // Membership changes.
    ChangesMembers, // a leader starts a membership change
    UsesMembers,    // only in imported traces: the node switches to this configuration
    // Leadership transfer.
    TransfersLeadership, // a leader starts a transfer
    RefusesRequest,      // a leader refuses a request during a transfer
    SendsTimeoutNow,     // the transferee has all entries
    IgnoresTimeoutNow,   // the message is stale, or the node may not start an election
    AbortsTransfer,      // no new leader was elected in time
    // Reads without a log entry.
    QueuesRead,  // the leader cannot answer a GET yet
    AnswersRead, // the leader answers a GET from its own state
    // Multi-part snapshots.
    ReceivesPart,
    // Only in imported traces.
    FallsSilent, // the node may be stopped, paused or cut off; the trace cannot tell
    IsHeardAgain,
    IsNamedLeader,    // the node reports nothing itself, but the peer says that it leads the term
    IsLostAsLeader,   // the peer no longer says so
    HasLostEntries,   // the node has acknowledged the entry at `index`, but its log ends before it
    StartsFromBackup, // the node begins a new cluster with old data, and terms are counted again
};

class NodeEventInfo {
  public:
    // Properties of an event kind, as bit flags.
    enum Trait : std::uint8_t {
        NewTerm = 1,       // the node may be in another term after it
        HasPeer = 2,       // it names another node
        HasIndex = 4,      // it names the index of an entry
        HasEntry = 8,      // it carries the entry itself
        Persists = 16,     // it changes what must be on disk before the node answers (Figure 2)
        SendsMessage = 32, // it sends a message, which waits for the disk
        SendsEntries = 64, // it sends AppendEntries, which do not wait if SendWhileWriting is enabled
        Refuses = 128      // the node refuses or ignores the message that it received
    };

    constexpr NodeEventInfo() = default;
    constexpr explicit NodeEventInfo(std::string_view event_name, int traits = 0) : name(event_name), traits_(traits) {}

    constexpr bool is(Trait trait) const { return (traits_ & trait) != 0; }

    std::string_view name; // stable: files and translations use it

  private:
    int traits_ = 0;
};

constexpr NodeEventInfo info(NodeEventKind kind) {
    using enum NodeEventKind;
    using enum NodeEventInfo::Trait;
    using Info = NodeEventInfo;
    switch (kind) {
        case StartsElection: return Info("starts_election", NewTerm | Persists);
        case GrantsVote: return Info("grants_vote", HasPeer | Persists);
        case RefusesVote: return Info("refuses_vote", HasPeer | SendsMessage | Refuses);
        case CountsVote: return Info("counts_vote", HasPeer);
        case CountsRefusal: return Info("counts_refusal", HasPeer);
        case BecomesLeader: return Info("becomes_leader", NewTerm | SendsMessage | SendsEntries);
        case AdoptsTerm: return Info("adopts_term", NewTerm | Persists);
        case StepsDown: return Info("steps_down");
        case SendsHeartbeat: return Info("sends_heartbeat", SendsMessage | SendsEntries);
        case AppendsRequest: return Info("appends_request", HasIndex | HasEntry | Persists);
        case RecognizesRetry: return Info("recognises_retry");
        case RedirectsClient: return Info("redirects_client", SendsMessage | Refuses);
        case AcceptsHeartbeat: return Info("accepts_heartbeat", HasPeer | SendsMessage);
        case AppendsEntries: return Info("appends_entries", HasIndex | Persists);
        case RejectsEntries: return Info("rejects_entries", HasPeer | SendsMessage | Refuses);
        case RemovesConflict: return Info("removes_conflict", HasIndex | Persists);
        case MatchAdvances: return Info("match_advances", HasPeer | HasIndex);
        case BacksUp: return Info("backs_up", HasPeer | HasIndex | SendsMessage | SendsEntries);
        case KeepsUncommitted: return Info("keeps_uncommitted", HasIndex);
        case Commits: return Info("commits", HasIndex);
        case LearnsCommit: return Info("learns_commit", HasIndex);
        case Applies: return Info("applies", HasIndex | HasEntry);
        case AppliesWithoutEffect: return Info("applies_without_effect", HasIndex | HasEntry);
        case IgnoresStaleReply: return Info("ignores_stale_reply", HasPeer | Refuses);
        case IgnoresLateVote: return Info("ignores_late_vote", HasPeer | Refuses);
        case SkipsEntries: return Info("leaves_entries_out", HasPeer | HasIndex | SendsMessage);
        case IgnoresRule: return Info("ignores_rule");
        case TakesSnapshot: return Info("takes_snapshot", HasIndex | Persists);
        case ErasesVote: return Info("erases_vote");
        case RequestsPreVotes: return Info("asks_for_pre_votes", SendsMessage);
        case GrantsPreVote: return Info("grants_pre_vote", HasPeer | SendsMessage);
        case RefusesPreVote: return Info("refuses_pre_vote", HasPeer | SendsMessage | Refuses);
        case CountsPreVote: return Info("counts_pre_vote", HasPeer);
        case CountsPreVoteRefusal: return Info("counts_pre_refusal", HasPeer);
        case DisregardsCandidate: return Info("disregards_candidate", HasPeer | Refuses);
        case SendsWhileWriting: return Info("sends_while_writing", HasIndex | SendsEntries);
        case SendsSnapshot: return Info("sends_snapshot", HasPeer | HasIndex | SendsMessage);
        case InstallsSnapshot: return Info("installs_snapshot", HasPeer | HasIndex | Persists);
        case NeedsNoSnapshot: return Info("needs_no_snapshot", HasPeer | HasIndex | SendsMessage);
        case RefusesSnapshot: return Info("refuses_snapshot", HasPeer | HasIndex | SendsMessage | Refuses);
        case ChangesMembers: return Info("changes_members", HasEntry);
        case UsesMembers: return Info("uses_members", HasEntry);
        case TransfersLeadership: return Info("hands_over", HasPeer);
        case RefusesRequest: return Info("refuses_request", SendsMessage | Refuses);
        case SendsTimeoutNow: return Info("tells_to_stand", HasPeer | SendsMessage);
        case IgnoresTimeoutNow: return Info("ignores_timeout_now", HasPeer | Refuses);
        case AbortsTransfer: return Info("leads_on", HasPeer);
        case QueuesRead: return Info("takes_read", HasEntry);
        case AnswersRead: return Info("answers_read", HasEntry | SendsMessage);
        case ReceivesPart: return Info("receives_part", HasPeer | HasIndex | SendsMessage);
        case FallsSilent: return Info("falls_silent");
        case IsHeardAgain: return Info("is_heard_again");
        case IsNamedLeader: return Info("is_named_leader", NewTerm | HasPeer);
        case IsLostAsLeader: return Info("is_lost_as_leader", HasPeer);
        case HasLostEntries: return Info("has_lost_entries", HasIndex);
        case StartsFromBackup: return Info("starts_from_backup", NewTerm);
    }
    return {};
}

constexpr std::string_view name_of(NodeEventKind kind) {
    return info(kind).name;
}

inline constexpr auto kNodeEventNames = names_in_order<NodeEventKind>([](NodeEventKind kind) { return name_of(kind); });

// --- Facts, judgements and events ---

// A value that a rule examined. The names are stable: files and translations use them.
enum class Fact : std::uint8_t {
    MessageTerm, // the term that a message carries
    CurrentTerm, // the node's own term
    VotedFor,    // a node number, or kNobody
    Candidate,   // a node number
    Leader,      // a node number
    LastIndex,   // the end of the log of the node that judges the rule
    LastTerm,
    CandidateIndex, // the end of the candidate's log
    CandidateTerm,
    PrevIndex, // AppendEntries' consistency check
    PrevTerm,
    FoundTerm,  // the term of the entry at PrevIndex, 0 if there is none
    EntryIndex, // the entry in question
    EntryTerm,
    Votes,
    Stored, // nodes that store the entry
    Needed, // how many make a majority
    LeaderCommit,
    CommitIndex,
    LastApplied,
    NextIndex,
    MatchIndex,
    Client,
    Request,
    AppliedRequest, // the newest request of the client that was applied
    PreVotes,       // nodes that granted a pre-vote
    Answered,       // nodes that replied to the leader since its last quorum check
    SnapshotIndex,  // the last entry that a snapshot covers, 0 if there is none
    Server,         // a node number: a joining server or a transferee
    // Replaces Needed if not all nodes are members: the number of members, of which a majority is needed.
    Members,
    OldMembers, // in joint consensus
    NewMembers,
    PartsStored, // snapshot parts received so far
    Parts,       // snapshot parts in total
};

constexpr std::string_view name_of(Fact fact) {
    switch (fact) {
        case Fact::MessageTerm: return "term";
        case Fact::CurrentTerm: return "current_term";
        case Fact::VotedFor: return "voted_for";
        case Fact::Candidate: return "candidate";
        case Fact::Leader: return "leader";
        case Fact::LastIndex: return "last_index";
        case Fact::LastTerm: return "last_term";
        case Fact::CandidateIndex: return "candidate_index";
        case Fact::CandidateTerm: return "candidate_term";
        case Fact::PrevIndex: return "prev_index";
        case Fact::PrevTerm: return "prev_term";
        case Fact::FoundTerm: return "found_term";
        case Fact::EntryIndex: return "index";
        case Fact::EntryTerm: return "entry_term";
        case Fact::Votes: return "votes";
        case Fact::Stored: return "stored";
        case Fact::Needed: return "needed";
        case Fact::LeaderCommit: return "leader_commit";
        case Fact::CommitIndex: return "commit_index";
        case Fact::LastApplied: return "last_applied";
        case Fact::NextIndex: return "next_index";
        case Fact::MatchIndex: return "match_index";
        case Fact::Client: return "client";
        case Fact::Request: return "request";
        case Fact::AppliedRequest: return "applied_request";
        case Fact::PreVotes: return "pre_votes";
        case Fact::Answered: return "answered";
        case Fact::SnapshotIndex: return "snapshot_index";
        case Fact::Server: return "server";
        case Fact::Members: return "members";
        case Fact::OldMembers: return "old_members";
        case Fact::NewMembers: return "new_members";
        case Fact::PartsStored: return "parts_stored";
        case Fact::Parts: return "parts";
    }
    return {};
}

inline constexpr auto kFactNames = names_in_order<Fact>([](Fact fact) { return name_of(fact); });

constexpr bool is_node_fact(Fact fact) {
    return fact == Fact::VotedFor || fact == Fact::Candidate || fact == Fact::Leader || fact == Fact::Server;
}

// A fact and its value, packed into one word because a traced step records dozens of them. Every value that a run can
// reach leaves the upper bits free for the fact.
class FactValue {
  public:
    constexpr FactValue() = default;
    constexpr FactValue(Fact fact, std::uint64_t value) : word_(static_cast<std::uint64_t>(fact) << kShift | value) {
        assert(value < std::uint64_t{1} << kShift);
    }

    constexpr Fact fact() const { return static_cast<Fact>(word_ >> kShift); }
    constexpr std::uint64_t value() const { return word_ & ((std::uint64_t{1} << kShift) - 1); }

    // The packed form, in which records store it.
    constexpr std::uint64_t word() const { return word_; }
    static constexpr FactValue from_word(std::uint64_t word) {
        FactValue fact;
        fact.word_ = word;
        return fact;
    }

    friend bool operator==(const FactValue&, const FactValue&) = default;

  private:
    static constexpr unsigned kShift = 56;
    std::uint64_t word_ = ~std::uint64_t{0}; // none
};

// The values that one judgement examined, in the order in which its explanation mentions them.
struct FactList {
    FactValue a, b, c, d;
};

// One judgement of a rule: whether its condition was true, and the values it examined.
struct Judgement {
    Rule rule = Rule::StepDownOnHigherTerm;
    bool held = false;
    std::array<FactValue, 4> facts; // unused slots are empty and come last
    NodeSet counted;                // for a rule that needs a majority: the nodes that agree; histories do not store it

    std::span<const FactValue> used_facts() const {
        return std::span(facts).first(static_cast<std::size_t>(std::ranges::find(facts, FactValue()) - facts.begin()));
    }
};

// Returns the value of a fact, if the judgement examined it.
inline std::optional<std::uint64_t> value_of(const Judgement& judgement, Fact key) {
    for (const FactValue& fact : judgement.used_facts()) {
        if (fact.fact() == key) return fact.value();
    }
    return std::nullopt;
}

// An action of a node, with the judgement that caused it. `peer` is the other node involved, or kNobody. `index` is the
// entry concerned (the last of several), or 0.
struct NodeEvent {
    NodeEvent() = default;
    NodeEvent(NodeEventKind event_kind, Term event_term, const Judgement& judgement)
        : kind(event_kind), term(event_term), reason(judgement) {}

    NodeEventKind kind = NodeEventKind::Applies;
    Term term = 0;
    NodeId peer = kNobody;
    Index index = 0;
    Index first = 0;         // AppendsEntries, SkipsEntries, Commits, LearnsCommit: the first entry, up to `index`
    Entry entry;             // Applies, AppliesWithoutEffect, AppendsRequest: the entry; for a read: its request
    std::int64_t result = 0; // Applies, AnswersRead: the state machine's answer
    std::optional<Rule> refused_by; // CountsRefusal: why the voter refused
    bool repeated = false;          // GrantsVote: it already voted for this candidate in this term
    RuleSet ignored;                // disabled or mistaken rules that would have prevented or changed this action
    RuleSet passed;                 // other rules whose conditions were true since the step's previous event
    Judgement reason;

    // These say why the rules in `ignored` were ignored.
    RuleSet disabled;    // the ignored rules that the user has disabled
    MistakeSet mistakes; // the mistakes that changed this action

    // A node stops at the first condition that fails. If a later one fails too and is harder to meet, this is its rule:
    // a new election does not improve a log (§5.4.1), and further copies do not commit an old entry (§5.4.2).
    std::optional<Rule> lasting_obstacle;
};

} // namespace raft::inline abi
