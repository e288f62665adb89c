#include "raft/step_check/wrong_step.h"

#include <algorithm>
#include <array>

namespace step_check::inline abi {
namespace {

constexpr auto kSlips = [] {
    using enum Slip;
    using enum SlipInfo::Kind;
    using raft::Rule;
    return std::to_array<SlipInfo>({
        // clang-format off
        {SecondVote, "second_vote", Step, Rule::VoteOncePerTerm,
         "{node} voted for {peer} in term {term}, although it had already voted for {other}"},
        {ErasedVote, "erased_vote", Step, Rule::VoteOncePerTerm,
         "{node} erased its vote for {other} within term {term}"},
        {UnrecordedVote, "unrecorded_vote", Step, Rule::VoteOncePerTerm,
         "{node} granted its vote to {peer} in term {term} without recording it in votedFor"},
        {NoOwnVote, "no_own_vote", Step, Rule::StartElectionOnTimeout,
         "{node} asked for votes in term {term} without voting for itself"},
        {StaleCandidate, "stale_candidate", Step, Rule::VoteOnlyInCurrentTerm,
         "{node} voted for {peer} in term {term}, although the request was of term {other_term}"},
        {OutdatedCandidate, "outdated_candidate", Step, Rule::VoteOnlyIfUpToDate,
         "{node} voted for {peer}, whose log is behind its own: it ends at index {other_index} in term "
         "{other_term}, against index {index} in term {entry_term}"},
        {OverstatedLog, "overstated_log", Step, Rule::VoteOnlyIfUpToDate,
         "{node} asked for votes with lastLogTerm {other_term}, although its log ends in term {entry_term}"},
        {IgnoredTerm, "ignored_term", Step, Rule::StepDownOnHigherTerm,
         "{node} accepted a message of term {other_term} from {peer}, but stayed in term {term}"},
        {KeptVote, "kept_vote", Step, Rule::StepDownOnHigherTerm,
         "{node} entered term {term}, but kept its vote for {peer} from term {other_term}"},
        {KeptLeadership, "kept_leadership", Step, Rule::StepDownOnHigherTerm,
         "{node} went from term {other_term} to term {term}, but remained leader"},
        {StaleVote, "stale_vote", Step, Rule::CountOnlyCurrentVotes,
         "{node} became leader of term {term} by counting a vote of term {other_term} from {peer}"},
        {RepeatedVote, "repeated_vote", Step, Rule::LeadWithMajority,
         "{node} became leader of term {term} with {count} of the {needed} votes that it needs, after the vote of "
         "{peer} had arrived twice"},
        {TooFewVotes, "too_few_votes", Step, Rule::LeadWithMajority,
         "{node} became leader of term {term} with {count} of the {needed} votes that it needs"},
        {StayedCandidate, "stayed_candidate", Step, Rule::FollowLeaderOfThisTerm,
         "{node} accepted AppendEntries from {peer}, the leader of term {term}, but remained a candidate"},
        {SentAsFollower, "sent_as_follower", Step, Rule::AppendOnlyAsLeader,
         "{node} sent AppendEntries in term {term}, which it does not lead"},
        {AppendedAsFollower, "appended_as_follower", Step, Rule::AppendOnlyAsLeader,
         "{node} appended entry {index} in term {term}, although it is not the leader and no leader has sent that "
         "entry"},
        {SentOtherEntry, "sent_other_entry", Step, Rule::AppendOnlyIfPreviousMatches,
         "{node} sent {peer} term {other_term} for entry {index}, although that entry has term {entry_term} in its own "
         "log"},
        {StaleEntries, "stale_entries", Step, Rule::AppendOnlyFromCurrentTerm,
         "{node} accepted AppendEntries of term {other_term} from {peer}, although it was in term {term}"},
        {MissingPrevious, "missing_previous", Step, Rule::AppendOnlyIfPreviousMatches,
         "{node} accepted AppendEntries from {peer}, although it lacks the previous entry {index}"},
        {OtherPrevious, "other_previous", Step, Rule::AppendOnlyIfPreviousMatches,
         "{node} accepted AppendEntries from {peer}, although its entry {index} has term {entry_term} and the "
         "leader’s has term {other_term}"},
        {KeptConflict, "kept_conflict", Step, Rule::RemoveConflicts,
         "{node} kept entry {index} of term {entry_term}, although it conflicts with the one of term {other_term} "
         "from {peer}"},
        {KeptAfterConflict, "kept_after_conflict", Step, Rule::RemoveConflicts,
         "{node} replaced the conflicting entry {other_index}, but kept entry {index}, which followed it"},
        {RemovedWithoutConflict, "removed_without_conflict", Step, Rule::RemoveConflicts,
         "{node} removed entry {index}, although nothing conflicted with it"},
        {RemovedAfterSnapshot, "removed_after_snapshot", Step, Rule::KeepLogAfterSnapshot,
         "{node} removed entry {index}, although it follows the snapshot and nothing conflicted with it"},
        {AcknowledgedMissing, "acknowledged_missing", Step, Rule::AppendMissing,
         "{node} acknowledged entry {index} of {peer}, which it does not have"},
        {StoredOtherEntry, "stored_other_entry", Step, Rule::AppendMissing,
         "{node} stored an entry at index {index} that its leader does not have there"},
        {CommittedOtherEntry, "committed_other_entry", Step, Rule::CommitWhatLeaderCommitted,
         "{node} committed its entry {index} of term {entry_term}, which its leader {peer} does not have"},
        {CommitBeyondLeader, "commit_beyond_leader", Step, Rule::CommitWhatLeaderCommitted,
         "{node} raised its commit index to {index}, although the highest leaderCommit that it has received is "
         "{other_index}"},
        {CommitBeyondLog, "commit_beyond_log", Step, Rule::CommitWhatLeaderCommitted,
         "{node} raised its commit index to {index}, although its log ends at index {other_index}"},
        {StaleReply, "stale_reply", Step, Rule::CountOnlyCurrentReplies,
         "{node} leads term {term}, but counted a reply of term {other_term} from {peer} for entry {index}"},
        {UnacknowledgedMatch, "unacknowledged_match", Step, Rule::MatchWhatIsAcknowledged,
         "{node} raised the matchIndex of {peer} to {index}, although {peer} has acknowledged no more than "
         "{other_index}"},
        {InitialMatch, "initial_match", Step, Rule::MatchWhatIsAcknowledged,
         "{node} began to lead term {term} with the matchIndex of {peer} at {index} instead of 0"},
        {CommitWithoutMajority, "commit_without_majority", Step, Rule::CommitOnlyOnMajority,
         "{node} committed entry {index} without a majority: it knows of {count} of the {needed} copies that it "
         "needs"},
        {OldTermCommit, "old_term_commit", Step, Rule::CommitOnlyCurrentTerm,
         "{node} leads term {term}, but committed entry {index} of term {entry_term} without knowing that every "
         "server stores it"},
        {LostTerm, "lost_term", Restart, Rule::StepDownOnHigherTerm,
         "{node} restarted in term {term}, although it had sent a message of term {other_term}"},
        {LostVote, "lost_vote", Restart, Rule::VoteOncePerTerm,
         "{node} restarted without its vote for {other} in term {term}"},
        {LostEntry, "lost_entry", Restart, Rule::AppendMissing,
         "{node} restarted without entry {index}, which it had acknowledged"},
        {NoLeader, "no_leader", Stall, {},
         "No node has led for {duration} ms, although a majority is connected"},
        {NoLeaderSinceFault, "no_leader_since_fault", Stall, {},
         "No node has led since the last fault or repair, {duration} ms ago, although a majority is connected"},
        {NotCommitted, "not_committed", Stall, {},
         "{node} leads term {term}, but its entry {index} of that term has stayed uncommitted for {duration} ms, "
         "although a majority is connected"},
        {LoweredCommit, "lowered_commit", Warning, Rule::CommitWhatLeaderCommitted,
         "{node} lowered its commit index from {other_index} to {index}, as it may if it takes this rule literally "
         "or has restarted"},
        {LongWait, "long_wait", Warning, Rule::StartElectionOnTimeout,
         "{node} started no election for {duration} ms, although it neither heard from a leader nor granted a vote"},
        {LongSilence, "long_silence", Warning, Rule::HeartbeatWhenDue,
         "{node} led term {term} for {duration} ms without sending AppendEntries"},
        {EarlyEnd, "early_end", Unjudged, {},
         "Progress was not judged, because the trace reports a fault or repair only {duration} ms before “end”"},
        {EndWithoutMajority, "end_without_majority", Unjudged, {},
         "Progress was not judged, because the trace’s own faults leave no majority connected at “end”"},
        {UnreportedRole, "unreported_role", Unjudged, {},
         "Progress was not judged, because the trace does not show whether {node} leads"},
        {UnreportedCommits, "unreported_commits", Unjudged, {},
         "Progress was not judged, because the trace does not report each change of the commit index"},
        // clang-format on
    });
}();
static_assert(std::ranges::is_sorted(kSlips, {}, &SlipInfo::slip) &&
              static_cast<std::size_t>(kSlips.back().slip) + 1 == kSlips.size());

// Returns where the paper states the rule.
std::string place_in_paper(const SlipInfo& slip) {
    if (slip.kind == SlipInfo::Kind::Restart) return "Persistent state";
    const raft::RuleInfo& rule = raft::info(slip.rule);
    const std::string number = ", rule " + std::to_string(rule.number);
    switch (rule.box) {
        case raft::Box::RequestVote: return "RequestVote" + number;
        case raft::Box::AppendEntries: return "AppendEntries" + number;
        case raft::Box::InstallSnapshot: return "InstallSnapshot" + number;
        case raft::Box::Followers: return "Followers";
        case raft::Box::Candidates: return "Candidates";
        case raft::Box::Leaders: return "Leaders";
        default: return "All Servers";
    }
}

} // namespace

std::span<const SlipInfo> all_slips() {
    return kSlips;
}

const SlipInfo& info(Slip slip) {
    return kSlips.at(static_cast<std::size_t>(slip));
}

std::vector<std::pair<std::string_view, std::string>> values_of(const WrongStep& wrong, const NameOfNode& name_of) {
    const auto name = [&](raft::NodeId node) { return node == raft::kNobody ? std::string() : name_of(node); };
    return {{"node", name(wrong.node)},
            {"peer", name(wrong.peer)},
            {"other", name(wrong.other)},
            {"term", std::to_string(wrong.term)},
            {"index", std::to_string(wrong.index)},
            {"entry_term", std::to_string(wrong.entry_term)},
            {"other_index", std::to_string(wrong.other_index)},
            {"other_term", std::to_string(wrong.other_term)},
            {"count", std::to_string(wrong.count)},
            {"needed", std::to_string(wrong.needed)},
            {"duration", std::to_string(wrong.duration)}};
}

std::string describe(const WrongStep& wrong, const NameOfNode& name_of) {
    const SlipInfo& slip = info(wrong.slip);
    const auto values = values_of(wrong, name_of);
    std::string text;
    std::string_view rest = slip.sentence;
    for (std::size_t open = rest.find('{'); open != std::string_view::npos; open = rest.find('{')) {
        const std::size_t close = rest.find('}');
        const std::string_view name = rest.substr(open + 1, close - open - 1);
        text += rest.substr(0, open);
        text += std::ranges::find(values, name, &std::pair<std::string_view, std::string>::first)->second;
        rest.remove_prefix(close + 1);
    }
    text += rest;
    return slip.has_rule() ? text + " (" + place_in_paper(slip) + ')' : text;
}

} // namespace step_check::inline abi
