// The ways in which a node of another program can break a rule of Figure 2, and how each is described.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/core/rules.h"
#include "raft/core/types.h"

namespace step_check::inline abi {

// The sentence of each, in wrong_step.cpp, says what it means and which values of a WrongStep it uses.
enum class Slip : std::uint8_t {
    SecondVote,
    ErasedVote,
    UnrecordedVote,
    NoOwnVote,
    StaleCandidate,
    OutdatedCandidate,
    OverstatedLog,
    IgnoredTerm,
    KeptVote,
    KeptLeadership,
    StaleVote,
    RepeatedVote,
    TooFewVotes,
    StayedCandidate,
    SentAsFollower,
    AppendedAsFollower,
    SentOtherEntry,
    StaleEntries,
    MissingPrevious,
    OtherPrevious,
    KeptConflict,
    KeptAfterConflict,
    RemovedWithoutConflict,
    RemovedAfterSnapshot,
    AcknowledgedMissing,
    StoredOtherEntry,
    CommittedOtherEntry,
    CommitBeyondLeader,
    CommitBeyondLog,
    StaleReply,
    UnacknowledgedMatch,
    InitialMatch,
    CommitWithoutMajority,
    OldTermCommit,
    LostTerm,
    LostVote,
    LostEntry,
    NoLeader,
    NoLeaderSinceFault,
    NotCommitted,
    LoweredCommit,
    LongWait,
    LongSilence,
    EarlyEnd,
    EndWithoutMajority,
    UnreportedRole,
    UnreportedCommits,
};

struct SlipInfo {
    enum class Kind : std::uint8_t {
        Step,    // Figure 2 forbids it
        Restart, // the node has lost what Figure 2 calls persistent state
        Stall,   // the cluster makes no progress, which is no fault of one step or rule
        Warning, // a correct program may do it too
        Unjudged // not a fault at all: something could not be checked
    };

    Slip slip;
    std::string_view id; // translations use it
    Kind kind;
    raft::Rule rule;           // meaningless for Stall and Unjudged
    std::string_view sentence; // in English and without a full stop; see values_of() for its placeholders

    bool fails_check() const { return kind != Kind::Warning && kind != Kind::Unjudged; }
    bool has_rule() const { return kind != Kind::Stall && kind != Kind::Unjudged; }
};

// In the order of the enumerators.
std::span<const SlipInfo> all_slips();
const SlipInfo& info(Slip slip);

struct WrongStep {
    Slip slip = Slip::SecondVote;
    raft::NodeId node = raft::kNobody; // kNobody if it is about the whole cluster
    raft::Term term = 0;               // of that node
    raft::NodeId peer = raft::kNobody;
    raft::NodeId other = raft::kNobody; // the candidate for which it had voted
    raft::Index index = 0;
    raft::Term entry_term = 0; // of the node's entry at `index`
    raft::Index other_index = 0;
    raft::Term other_term = 0;
    std::uint64_t count = 0; // votes or copies
    std::uint64_t needed = 0;
    std::uint64_t duration = 0; // in ms

    friend bool operator==(const WrongStep&, const WrongStep&) = default;
};

using NameOfNode = std::function<std::string(raft::NodeId)>;

// Returns the text for each placeholder of a sentence. They are named like the members of WrongStep.
std::vector<std::pair<std::string_view, std::string>> values_of(const WrongStep& wrong, const NameOfNode& name_of);

// "S4 removed entry 1, although nothing conflicted with it (AppendEntries, rule 3)".
std::string describe(const WrongStep& wrong, const NameOfNode& name_of);

} // namespace step_check::inline abi
