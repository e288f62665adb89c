// The rule registry: every Raft rule that the engine applies, with its source in the extended Raft paper (Ongaro and
// Ousterhout, "In Search of an Understandable Consensus Algorithm", Figure 2 and the sections named).
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string_view>

namespace raft::inline abi {

enum class Rule : std::uint8_t {
    StepDownOnHigherTerm,
    ApplyWhatIsCommitted,
    StartElectionOnTimeout,
    VoteOnlyInCurrentTerm,
    VoteOncePerTerm,
    VoteOnlyIfUpToDate,
    CountOnlyCurrentVotes,
    LeadWithMajority,
    FollowLeaderOfThisTerm,
    HeartbeatWhenDue,
    AppendOnlyAsLeader,
    AppendRequestOnce,
    AppendOnlyFromCurrentTerm,
    AppendOnlyIfPreviousMatches,
    RemoveConflicts,
    AppendMissing,
    CommitWhatLeaderCommitted,
    CountOnlyCurrentReplies,
    MatchWhatIsAcknowledged,
    BackUpOnMismatch,
    CommitOnlyOnMajority,
    CommitOnlyCurrentTerm,
    // Extensions: see kExtensions.
    BeginTermWithNoOp,
    DisregardCandidates,
    CheckQuorum,
    PreVote,
    SendWhileWriting,
    ReadIndex,
    ReadByLease,
    // Snapshots: see kSnapshotRules.
    TakeSnapshot,
    SendSnapshot,
    InstallOnlyFromCurrentTerm,
    KeepLogAfterSnapshot,
    // Membership changes: see kMembershipRules.
    ChangeOneAtATime,
    CommitBeforeChange,
    CatchUpBeforeVoting,
    EndJointConsensus,
    StepDownWhenRemoved,
    // Leadership transfer: see kTransferRules.
    RefuseDuringTransfer,
    TransferOnlyWhenUpToDate,
    CampaignOnTimeoutNow,
    AnswerTransferee,
    AbortTransferOnTimeout,
    // Multi-part snapshots: see kSnapshotPartRules.
    InstallOnlyWhenComplete,
};

inline constexpr int kFigure2RuleCount = static_cast<int>(Rule::CommitOnlyCurrentTerm) + 1;

// The groups in which rules are displayed. The first six are the boxes of Figure 2, and Clients is §8. Extensions holds
// the extensions from other sections of the paper, and Thesis those from Ongaro's thesis ("Consensus: Bridging Theory
// and Practice"). The rest are log compaction (§7 and Figure 13), membership changes (§6) and leadership transfer.
enum class Box : std::uint8_t {
    AllServers,
    Followers,
    Candidates,
    Leaders,
    RequestVote,
    AppendEntries,
    Clients,
    Extensions,
    Thesis,
    Compaction,
    InstallSnapshot,
    Members,
    LeadershipTransfer,
};

// Determines the effect of disabling a rule: a disabled guard allows everything, and a disabled trigger never fires.
enum class RuleKind : std::uint8_t { Guard, Trigger };

struct RuleInfo {
    Rule rule;
    std::string_view id; // stable: files and translations use it
    Box box;
    int number;               // its number in the box of Figure 2 or 13, or 0 if it has none
    std::string_view section; // of the extended paper, or of the thesis
    RuleKind kind;
};

inline constexpr std::array<RuleInfo, kFigure2RuleCount> kFigure2Rules{{
    {Rule::StepDownOnHigherTerm, "step_down_on_higher_term", Box::AllServers, 0, "5.1", RuleKind::Trigger},
    {Rule::ApplyWhatIsCommitted, "apply_what_is_committed", Box::AllServers, 0, "5.3", RuleKind::Trigger},
    {Rule::StartElectionOnTimeout, "start_election_on_timeout", Box::Followers, 0, "5.2", RuleKind::Trigger},
    {Rule::VoteOnlyInCurrentTerm, "vote_only_in_current_term", Box::RequestVote, 1, "5.1", RuleKind::Guard},
    {Rule::VoteOncePerTerm, "vote_once_per_term", Box::RequestVote, 2, "5.2", RuleKind::Guard},
    {Rule::VoteOnlyIfUpToDate, "vote_only_if_up_to_date", Box::RequestVote, 2, "5.4.1", RuleKind::Guard},
    {Rule::CountOnlyCurrentVotes, "count_only_current_votes", Box::Candidates, 0, "5.2", RuleKind::Guard},
    {Rule::LeadWithMajority, "lead_with_majority", Box::Candidates, 0, "5.2", RuleKind::Guard},
    {Rule::FollowLeaderOfThisTerm, "follow_leader_of_this_term", Box::Candidates, 0, "5.2", RuleKind::Trigger},
    {Rule::HeartbeatWhenDue, "heartbeat_when_due", Box::Leaders, 0, "5.2", RuleKind::Trigger},
    {Rule::AppendOnlyAsLeader, "append_only_as_leader", Box::Leaders, 0, "5.3", RuleKind::Guard},
    {Rule::AppendRequestOnce, "append_request_once", Box::Clients, 0, "8", RuleKind::Guard},
    {Rule::AppendOnlyFromCurrentTerm, "append_only_from_current_term", Box::AppendEntries, 1, "5.1", RuleKind::Guard},
    {Rule::AppendOnlyIfPreviousMatches, "append_only_if_previous_matches", Box::AppendEntries, 2, "5.3",
     RuleKind::Guard},
    {Rule::RemoveConflicts, "remove_conflicts", Box::AppendEntries, 3, "5.3", RuleKind::Trigger},
    {Rule::AppendMissing, "append_missing", Box::AppendEntries, 4, "5.3", RuleKind::Trigger},
    {Rule::CommitWhatLeaderCommitted, "commit_what_leader_committed", Box::AppendEntries, 5, "5.3", RuleKind::Trigger},
    {Rule::CountOnlyCurrentReplies, "count_only_current_replies", Box::Leaders, 0, "5.1", RuleKind::Guard},
    {Rule::MatchWhatIsAcknowledged, "match_what_is_acknowledged", Box::Leaders, 0, "5.3", RuleKind::Trigger},
    {Rule::BackUpOnMismatch, "back_up_on_mismatch", Box::Leaders, 0, "5.3", RuleKind::Trigger},
    {Rule::CommitOnlyOnMajority, "commit_only_on_majority", Box::Leaders, 0, "5.3", RuleKind::Guard},
    {Rule::CommitOnlyCurrentTerm, "commit_only_current_term", Box::Leaders, 0, "5.4.2", RuleKind::Guard},
}};

// Rules that real systems add to Figure 2. They apply only if they are in Options::extensions, and cannot be put in
// Options::disabled_rules.
inline constexpr std::array<RuleInfo, 7> kExtensions{{
    {Rule::BeginTermWithNoOp, "begin_term_with_no_op", Box::Extensions, 0, "8", RuleKind::Trigger},
    {Rule::DisregardCandidates, "disregard_candidates", Box::Extensions, 0, "6", RuleKind::Trigger},
    {Rule::CheckQuorum, "step_down_unheard", Box::Thesis, 0, "6.2", RuleKind::Trigger},
    {Rule::PreVote, "stand_only_with_pre_votes", Box::Thesis, 0, "9.6", RuleKind::Guard},
    {Rule::SendWhileWriting, "send_while_writing", Box::Thesis, 0, "10.2.1", RuleKind::Trigger},
    {Rule::ReadIndex, "read_by_asking", Box::Extensions, 0, "8", RuleKind::Guard},
    {Rule::ReadByLease, "read_by_lease", Box::Thesis, 0, "6.4.1", RuleKind::Trigger},
}};

// Snapshot rules (§7). They apply once a node has taken a snapshot, and cannot be disabled.
inline constexpr std::array<RuleInfo, 4> kSnapshotRules{{
    {Rule::TakeSnapshot, "take_snapshot", Box::Compaction, 0, "7", RuleKind::Trigger},
    {Rule::SendSnapshot, "send_snapshot", Box::Compaction, 0, "7", RuleKind::Trigger},
    {Rule::InstallOnlyFromCurrentTerm, "install_only_from_current_term", Box::InstallSnapshot, 1, "7", RuleKind::Guard},
    {Rule::KeepLogAfterSnapshot, "keep_log_behind_snapshot", Box::InstallSnapshot, 6, "7", RuleKind::Trigger},
}};

// Membership change rules (§6, and chapter 4 of the thesis). They apply once the members change.
inline constexpr std::array<RuleInfo, 5> kMembershipRules{{
    {Rule::ChangeOneAtATime, "change_one_at_a_time", Box::Members, 0, "4.1", RuleKind::Guard},
    {Rule::CommitBeforeChange, "commit_before_change", Box::Members, 0, "4.1", RuleKind::Guard},
    {Rule::CatchUpBeforeVoting, "catch_up_before_voting", Box::Members, 0, "4.2.1", RuleKind::Guard},
    {Rule::EndJointConsensus, "end_joint_consensus", Box::Members, 0, "4.3", RuleKind::Trigger},
    {Rule::StepDownWhenRemoved, "step_down_when_removed", Box::Members, 0, "4.2.2", RuleKind::Trigger},
}};

// Leadership transfer rules (thesis 3.10, and 4.2.3 for the votes). They apply once a transfer is requested, and cannot
// be disabled.
inline constexpr std::array<RuleInfo, 5> kTransferRules{{
    {Rule::RefuseDuringTransfer, "refuse_while_handing_over", Box::LeadershipTransfer, 0, "3.10", RuleKind::Trigger},
    {Rule::TransferOnlyWhenUpToDate, "tell_only_when_up_to_date", Box::LeadershipTransfer, 0, "3.10", RuleKind::Guard},
    {Rule::CampaignOnTimeoutNow, "stand_when_told", Box::LeadershipTransfer, 0, "3.10", RuleKind::Trigger},
    {Rule::AnswerTransferee, "answer_successor", Box::LeadershipTransfer, 0, "4.2.3", RuleKind::Trigger},
    {Rule::AbortTransferOnTimeout, "lead_on_without_successor", Box::LeadershipTransfer, 0, "3.10", RuleKind::Trigger},
}};

// Rules for snapshots that are sent in several parts. They cannot be disabled.
inline constexpr std::array<RuleInfo, 1> kSnapshotPartRules{{
    {Rule::InstallOnlyWhenComplete, "install_only_whole", Box::InstallSnapshot, 4, "7", RuleKind::Guard},
}};

// All rules, in the order of their enumerators.
inline constexpr auto kAllRules = [] {
    std::array<RuleInfo, kFigure2Rules.size() + kExtensions.size() + kSnapshotRules.size() + kMembershipRules.size() +
                             kTransferRules.size() + kSnapshotPartRules.size()>
        all{};
    auto end = std::ranges::copy(kFigure2Rules, all.begin()).out;
    end = std::ranges::copy(kExtensions, end).out;
    end = std::ranges::copy(kSnapshotRules, end).out;
    end = std::ranges::copy(kMembershipRules, end).out;
    end = std::ranges::copy(kTransferRules, end).out;
    std::ranges::copy(kSnapshotPartRules, end);
    return all;
}();
static_assert(
    [] {
        for (std::size_t i = 0; i < kAllRules.size(); ++i) {
            if (kAllRules[i].rule != static_cast<Rule>(i)) return false;
        }
        return true;
    }(),
    "the tables must list the rules in the order of their enumerators");

constexpr const RuleInfo& info(Rule rule) {
    return kAllRules[static_cast<std::size_t>(rule)];
}

constexpr bool is_in_figure_2(Rule rule) {
    return static_cast<std::size_t>(rule) < kFigure2Rules.size();
}

constexpr bool is_extension(Rule rule) {
    return !is_in_figure_2(rule) && static_cast<std::size_t>(rule) < kFigure2Rules.size() + kExtensions.size();
}

// Returns whether the user may disable the rule to see what breaks. This holds for the rules of Figure 2 and the guards
// of membership changes.
constexpr bool can_be_disabled(Rule rule) {
    return is_in_figure_2(rule) || (info(rule).box == Box::Members && info(rule).kind == RuleKind::Guard);
}

inline constexpr auto kSwitchableRules = [] {
    std::array<RuleInfo, std::ranges::count_if(kAllRules, can_be_disabled, &RuleInfo::rule)> rules{};
    std::ranges::copy_if(kAllRules, rules.begin(), can_be_disabled, &RuleInfo::rule);
    return rules;
}();

// The rule with this stable id.
constexpr std::optional<Rule> find_rule(std::string_view id) {
    const auto found = std::ranges::find(kAllRules, id, &RuleInfo::id);
    return found == kAllRules.end() ? std::nullopt : std::optional(found->rule);
}

// A set of rules, such as the disabled ones or those that were judged.
class RuleSet {
  public:
    constexpr RuleSet() = default;
    constexpr explicit RuleSet(std::uint64_t bits) : bits_(bits) {}
    constexpr RuleSet(std::initializer_list<Rule> rules) {
        for (const Rule rule : rules)
            insert(rule);
    }

    constexpr bool contains(Rule rule) const { return (bits_ & bit(rule)) != 0; }
    constexpr void insert(Rule rule) { bits_ |= bit(rule); }
    constexpr void erase(Rule rule) { bits_ &= ~bit(rule); }
    constexpr void insert_all(RuleSet others) { bits_ |= others.bits_; }
    constexpr bool has_any(RuleSet others) const { return (bits_ & others.bits_) != 0; }
    constexpr RuleSet intersection_with(RuleSet others) const { return RuleSet(bits_ & others.bits_); }
    constexpr RuleSet without(RuleSet others) const { return RuleSet(bits_ & ~others.bits_); }
    constexpr bool empty() const { return bits_ == 0; }
    constexpr int size() const { return std::popcount(bits_); }
    constexpr std::uint64_t bits() const { return bits_; }

    friend bool operator==(RuleSet, RuleSet) = default;

  private:
    static_assert(kAllRules.size() <= 64);
    static constexpr std::uint64_t bit(Rule rule) { return std::uint64_t{1} << static_cast<unsigned>(rule); }
    std::uint64_t bits_ = 0;
};

// The membership change rules that can be disabled.
inline constexpr RuleSet kMembershipGuards{Rule::ChangeOneAtATime, Rule::CommitBeforeChange, Rule::CatchUpBeforeVoting};

} // namespace raft::inline abi
