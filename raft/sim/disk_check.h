// Checks the initial disks of a run for obvious mistakes, both on each disk and between disks. Passing does not prove
// that Raft can produce these disks. Unreachable disks may violate a property of Figure 3, which check::Monitor detects
// while the run is played.
#pragma once

#include <cstdint>
#include <optional>

#include "raft/core/node.h"
#include "raft/sim/config.h"

namespace sim::inline abi {

enum class DiskFault : std::uint8_t {
    WrongDiskCount,          // the number of disks is neither zero nor the number of nodes
    TermTooLarge,            // above kMaxTerm
    InvalidEntryTerm,        // an entry's term is 0 or lower than that of the previous entry
    EntryNewerThanTerm,      // the node's term is below that of its last entry
    VoteForUnknownNode,      // the vote is for a node that is not in the cluster
    VoteInTermZero,          // no node is a candidate in term 0
    CandidateBehind,         // the vote is for a node that never reached the term
    CandidateVotedOtherwise, // the vote is for a node that did not vote for itself in that term
    NoCandidate,             // no node in the highest term voted for itself, so none can have started that term
    LogsDiffer,              // two logs share an index and term but differ up to that index (Log Matching, §5.3)
    TwoLeaders,              // a term's entries start at different indexes, although its only leader only appends
    TermWithoutMajority,     // fewer than a majority reached the entry's term, so that term had no leader
};

// A fault and its location. Fields that do not apply to the fault are 0 or kNobody.
struct DiskProblem {
    DiskFault fault = DiskFault::WrongDiskCount;
    raft::NodeId node = raft::kNobody;
    raft::Index index = 0;              // the entry on that node's disk
    raft::NodeId other = raft::kNobody; // the node with the contradicting disk, or the candidate
    raft::Term term = 0;                // the term of the election
    int reached = 0;                    // TermWithoutMajority: how many nodes reached the term

    friend bool operator==(const DiskProblem&, const DiskProblem&) = default;
};

// Low enough that elections cannot overflow the term, and that every JSON parser represents it exactly.
inline constexpr raft::Term kMaxTerm = 1'000'000'000'000;

// Returns the first problem, if any. States that a disabled rule would have prevented are accepted.
std::optional<DiskProblem> find_problem(const Config& config);

// Fills in plausible votes for all nodes except those in `known`. A term's leader is the one of Config::initial_states,
// or else a node that has all entries of the term. The nodes whose logs are not more up to date (§5.4.1) voted for it.
// In the highest term, some node must have voted for itself. All other nodes have not voted.
void complete_votes(Config& config, raft::NodeSet known);

} // namespace sim::inline abi
