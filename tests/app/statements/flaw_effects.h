// What a cluster's flaws can do. A predicate is relaxed only for the flaws that can make it false.
#pragma once

#include "raft/core/node.h"

namespace app_tests::statements {

// A mistake that breaks only progress obeys its rule too strictly, so it weakens none.
inline bool weakens_any(const raft::Options& options, raft::RuleSet rules) {
    raft::Options unsafe = options;
    for (const raft::MistakeInfo& mistake : raft::kMistakes) {
        if (mistake.damage == raft::Damage::Progress) unsafe.mistakes.erase(mistake.mistake);
    }
    return unsafe.broken_rules().has_any(rules);
}

// Returns whether a follower may acknowledge entries that its log does not have.
inline bool may_acknowledge_wrongly(const raft::Options& options) {
    using enum raft::Rule;
    return weakens_any(options, {AppendOnlyIfPreviousMatches, RemoveConflicts, AppendMissing});
}

// Returns whether a leader may count a copy that is not on a disk.
inline bool may_count_missing_copy(const raft::Options& options) {
    using enum raft::Rule;
    return may_acknowledge_wrongly(options) || weakens_any(options, {CommitOnlyOnMajority, CountOnlyCurrentReplies,
                                                                     AppendOnlyFromCurrentTerm, StepDownOnHigherTerm});
}

// Returns whether a committed entry may be replaced by another.
inline bool may_replace_committed(const raft::Options& options) {
    using enum raft::Rule;
    return may_count_missing_copy(options) ||
           weakens_any(options, {VoteOncePerTerm, LeadWithMajority, CountOnlyCurrentVotes, VoteOnlyIfUpToDate,
                                 AppendOnlyAsLeader, CommitOnlyCurrentTerm, CommitWhatLeaderCommitted, ChangeOneAtATime,
                                 CommitBeforeChange, FollowLeaderOfThisTerm});
}

} // namespace app_tests::statements
