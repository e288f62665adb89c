// Recent events that the current state no longer shows, kept so that they can be animated. They are derived from the
// run and never affect it.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "raft/core/node.h"
#include "raft/sim/network.h"
#include "raft/sim/time.h"

namespace sim::inline abi {

// The entries that the node most recently learned to be committed, and applied.
struct RecentCommit {
    Time at = 0; // 0: none since the process started
    raft::Index first = 0;
    raft::Index last = 0;
    std::int64_t value_before = 0; // the state machine's value before they were applied

    friend bool operator==(const RecentCommit&, const RecentCommit&) = default;
};

// The votes with which the node became the leader. The core forgets them once it leads.
struct RecentElection {
    raft::NodeSet granted;
    raft::NodeSet refused;
    raft::NodeId decided_by = raft::kNobody; // the voter whose vote came last; the node itself if it needed no other

    friend bool operator==(const RecentElection&, const RecentElection&) = default;
};

// How the node responded to a candidate's latest vote request.
struct RecentVoteRequest {
    raft::Term term = 0;                  // the candidate's term; 0: no request since the process started
    bool answered = false;                // false: it ignored the request because it was the leader or knew one
    std::optional<raft::Rule> refused_by; // nullopt: it granted its vote or ignored the request

    friend bool operator==(const RecentVoteRequest&, const RecentVoteRequest&) = default;
};

// The entries that the node's log lost most recently, to a conflict (§5.3), a crash or a storage fault.
struct RecentRemoval {
    Time at = 0;
    raft::Index first = 0; // the index of the first entry; 0: the log has lost none
    raft::LogSlice entries;
    raft::Index commit_index = 0; // at that time; it is below `first` in correct Raft

    friend bool operator==(const RecentRemoval&, const RecentRemoval&) = default;
};

// The vote that the node lost most recently, to a crash or a storage fault.
struct LostVote {
    raft::Term term = 0; // 0: none
    raft::NodeId candidate = raft::kNobody;

    friend bool operator==(const LostVote&, const LostVote&) = default;
};

struct Recent {
    RecentCommit commit;
    RecentElection election;
    std::array<RecentVoteRequest, raft::kMaxNodes> vote_requests; // by candidate
    // The term in which the node started an election because of a leadership transfer (thesis 3.10).
    raft::Term transfer_term = 0;
    // Unlike the members above, these two are kept when the node crashes or restarts.
    RecentRemoval removal = {};
    LostVote lost_vote = {};

    friend bool operator==(const Recent&, const Recent&) = default;
};

// The messages that were most recently lost in mid-flight: dropped by the user, or on a link when it was cut.
struct RecentLosses {
    Time at = 0;
    std::vector<InFlight> messages;

    friend bool operator==(const RecentLosses&, const RecentLosses&) = default;
};

} // namespace sim::inline abi
