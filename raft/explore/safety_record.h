// What a search must remember about a run to see a violation: who was elected, and what was committed and answered.
// This is a small counterpart of check::Monitor, which confirms every finding.
#pragma once

#include <vector>

#include "raft/explore/processes.h"

namespace explore::inline abi {

struct SafetyRecord {
    struct Election {
        raft::Term term = 0;
        NodeId leader = 0;
        raft::Log log; // the leader's log at its election
        friend bool operator==(const Election&, const Election&);
    };

    std::vector<Election> elections; // sorted by term
    raft::Log committed;
    // The terms in which the last entries of `committed` were first committed. Every future leader must have the
    // earlier entries.
    std::vector<raft::Term> commit_terms;
    raft::Index answered = 0; // the last entry whose effect a client has seen
    bool is_violated = false;

    SafetyRecord() = default;
    // Only later violations count.
    SafetyRecord(const sim::World& world, const Past& past);

    void add(const raft::Node& before, const raft::Node& after, const Transition& transition);

    // Forgets what cannot matter once every disk has reached this term.
    void forget_below(raft::Term term);

    std::uint64_t hash() const;
    friend bool operator==(const SafetyRecord&, const SafetyRecord&);
};

// Returns whether two logs violate Log Matching.
bool violates_log_matching(const raft::Log& a, const raft::Log& b);

} // namespace explore::inline abi
