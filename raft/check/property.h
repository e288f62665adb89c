// The safety properties that every run must have, and the form in which a violation is reported.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "raft/core/reflection.h"
#include "raft/core/types.h"
#include "raft/sim/time.h"

namespace check::inline abi {

using raft::NodeId;

enum class Property : std::uint8_t {
    // Figure 3 of the paper.
    ElectionSafety,     // at most one leader is elected in a term (§5.2)
    LeaderAppendOnly,   // a leader never overwrites or deletes entries of its log (§5.3)
    LogMatching,        // logs with an entry of the same index and term are the same up to it (§5.3)
    LeaderCompleteness, // an entry committed in a term is in the log of every leader of a higher term (§5.4)
    StateMachineSafety, // no two servers ever apply different entries at the same index (§5.4.3)

    // The properties on which those of Figure 3 depend.
    OneVotePerTerm,    // a node votes at most once in a term, crashes or not (§5.2)
    TermsOnlyGrow,     // a node's term never goes back, crashes or not (§5.1)
    ElectedByMajority, // every leader was voted for by a majority (§5.2)
    StoredByMajority,  // committed entries are on the disks of a majority, and stay there (§5.3)
    StoredBeforeSent,  // a node stores its term, its vote and acknowledged entries before it sends them (Figure 2)
    NodeInOrder, // in a node, applied ≤ committed ≤ last index and match < next, and none of them decreases; its
                 // configuration is the newest in its log
};

// The number of properties from Figure 3. They come first.
inline constexpr std::size_t kFigure3PropertyCount = 5;

constexpr bool is_in_figure_3(Property property) {
    return static_cast<std::size_t>(property) < kFigure3PropertyCount;
}

// Stable ids: files and translations use them.
constexpr std::string_view id_of(Property property) {
    switch (property) {
        case Property::ElectionSafety: return "election_safety";
        case Property::LeaderAppendOnly: return "leader_append_only";
        case Property::LogMatching: return "log_matching";
        case Property::LeaderCompleteness: return "leader_completeness";
        case Property::StateMachineSafety: return "state_machine_safety";
        case Property::OneVotePerTerm: return "one_vote_per_term";
        case Property::TermsOnlyGrow: return "terms_only_grow";
        case Property::ElectedByMajority: return "elected_by_majority";
        case Property::StoredByMajority: return "stored_by_majority";
        case Property::StoredBeforeSent: return "stored_before_sent";
        case Property::NodeInOrder: return "node_in_order";
    }
    return {};
}
inline constexpr auto kPropertyIds = raft::names_in_order<Property>([](Property property) { return id_of(property); });

static_assert(kFigure3PropertyCount == static_cast<std::size_t>(Property::StateMachineSafety) + 1);

// How a node violates NodeInOrder.
enum class Disorder : std::uint8_t {
    CommitDecreased,
    CommitBeyondLog,
    AppliedDecreased,
    AppliedBeyondCommit,
    Progress,
    Configuration
};

constexpr std::string_view id_of(Disorder disorder) {
    switch (disorder) {
        case Disorder::CommitDecreased: return "commit_decreased";
        case Disorder::CommitBeyondLog: return "commit_beyond_log";
        case Disorder::AppliedDecreased: return "applied_decreased";
        case Disorder::AppliedBeyondCommit: return "applied_beyond_commit";
        case Disorder::Progress: return "progress";
        case Disorder::Configuration: return "configuration";
    }
    return {};
}

// How a node of an imported trace came to violate a property, where that needs a sentence of its own.
enum class Circumstance : std::uint8_t {
    None,
    RemovedEntry,  // StoredByMajority: the node removed the committed entry `index`
    OldTermCommit, // LeaderCompleteness, only as a suspicion: a leader committed `index`, which is of an earlier term
    AfterRestart,  // TermsOnlyGrow: the node started in the lower term
    LostEntries,   // StoredBeforeSent: the node says that it lacks entries up to `index`, which it has acknowledged
};

// A violation of a property, with the evidence.
struct Violation {
    Property property = Property::ElectionSafety;
    sim::Time at = 0;
    std::uint64_t event = 0;      // the number of the event that broke it
    NodeId node = raft::kNobody;  // the node whose change broke it
    NodeId other = raft::kNobody; // ElectionSafety: the first leader of the term; LogMatching: the node whose log
                                  // differs; LeaderCompleteness, StateMachineSafety: the node that committed the
                                  // entry, kNobody if that was long ago; OneVotePerTerm: the earlier candidate
    raft::Term term = 0;          // of `node`; LeaderCompleteness: of the leader that lacks the entry
    raft::Index index = 0;        // where the entries differ; StoredByMajority: of the missing entry; otherwise 0
    raft::Entry expected;         // the correct entry: the earlier one, the committed one, or the other node's
    raft::Entry found;            // the actual entry; term 0 if there is none
    bool erased = false;          // OneVotePerTerm: the vote for `other` was erased, and no second one given yet
    std::uint8_t votes = 0;       // ElectedByMajority, in an imported trace: the number of votes
    Disorder disorder = Disorder::CommitDecreased; // NodeInOrder
    Circumstance circumstance = Circumstance::None;
    bool may_be_snapshot = false; // in a suspicion: a snapshot that the trace omits may have replaced the entry

    friend bool operator==(const Violation&, const Violation&) = default;
};

// Returns the id of the violation in files and on the command line. An erased vote is not yet a second vote.
constexpr std::string_view id_of(const Violation& violation) {
    if (violation.circumstance == Circumstance::LostEntries) return "entries_lost";
    return violation.erased ? "vote_erased" : id_of(violation.property);
}

} // namespace check::inline abi
