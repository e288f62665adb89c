// The sentences of an answer to "why not?", as data. Each either quotes something that happened when the run was played
// on, or states a fact about the world at the time of the question. app/play/text turns them into text, and a test
// checks each kind against the run.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

#include "raft/core/configuration.h"
#include "raft/core/events.h"
#include "raft/core/types.h"
#include "raft/sim/config.h"
#include "raft/sim/time.h"

namespace why::inline abi {

struct Statement {
    // The comments name the fields that a kind uses.
    enum class Kind : std::uint8_t {
        // The outcome, if no further input is applied.
        Reached,        // the claim becomes true at `time`; `peer` is the newest leader then, if there is one
        NotReached,     // it stays false for the duration `time`
        TimeStopped,    // manual mode
        NeverCommitted, // an entry of `term` is committed at `index`, and the node's log differs from it there

        // Facts at the time of the question.
        Stopped,       // `nodes`
        Paused,        // `nodes`
        Disconnected,  // a link between `node` and each of `nodes` loses everything, in one direction or both
        TooSlow,       // no vote of `nodes` can reach `node` within its election timeout
        NotMember,     // `nodes`, according to the log of `node`
        NoTimer,       // `nodes` are not members according to their own logs
        LaterTerm,     // `nodes` are in `term`
        VotedForOther, // `nodes` voted for `peer` in `term`
        NewerLog,      // `nodes` have logs that are more up to date than that of `node`
        NotReported,   // the trace has no data about `nodes`
        RuleDisabled,  // `nodes` omit what `judgement.rule` requires
        NoLeader,
        LeaderStopped, // `node`, which led `term`
        LeaderPaused,  // `node`, which leads `term`
        NoCandidate,
        NotCandidate, // `node`
        Transferring, // `node` transfers leadership to `peer`

        // Tallies: `node` counts `nodes`, and needs a majority of `members`. See `is_final`.
        Votes,         // in `term`
        PreVotes,      // in `term`
        Copies,        // of entry `index`, as the leader of `term`
        Confirmations, // of a read, as the leader of `term`
        Followers,     // that replied in the last election timeout (CheckQuorum)
        Stores,        // `nodes` store entry `index` of `term`; nobody counts them
        OwnDisk,       // `node` does not count itself, because it is still writing

        // The fate of a request of type `message` from `node` to `nodes`, or of its reply.
        RequestLater, // it is sent at `time`
        RequestHeld,  // it waits for the sender's disk
        RequestInFlight,
        RequestCut,
        RequestLost,
        RequestDropped,
        ReceiverStopped,
        Refused,        // by `judgement`; `time` is set if it rests on a term or vote that `nodes` do not have yet
        VotedForItself, // such a refusal in `term`
        ReplyHeld,
        ReplyInFlight,
        ReplyCut,
        ReplyLost,
        ReplyDropped,
        ReplyUndone,  // its sender crashed while it waited for the disk
        ReplyIgnored, // by `judgement`
        NothingSent,  // in the whole future that was played
        EntryNotSent, // no message with entry `index` is on its way

        // Elections.
        ElectionStarts, // `node` for `term`, at `time`
        PreVoteStarts,  // `node` at `time`
        SplitVote,      // nobody wins `term`, in which several nodes get votes; `time` is set if some are yet to vote
        OnlyOneHeard,   // in the coming elections, only `node` gets replies from a majority
        NobodyHeard,
        TimerReset,   // of `node`, again and again, by `peer`
        IfTimerFired, // supposes that the timer of `node` fires; all later statements describe that run
        Elected,      // `node` for `term`, at `time`
        StepsDown,    // `node` at `time`
        LearnsTerm,   // `node` learns of `term` from `peer`, at `time`
        NoQuorumCheck,

        // Entries.
        NotCommitted,
        KnownCommitted,     // `nodes` know that entry `index` is committed
        LeaderUnaware,      // `node` does not know that entry `index` is committed
        OtherCommitted,     // an entry of `term` is committed at `index` by `time`
        RequestCommitted,   // the same request is committed as entry `index`, now or later
        LeaderLacks,        // `node`, the leader of `term`, lacks entry `index`
        OldTermAlone,       // the entry is from the earlier `term`, and the leader `node` appends none in its own
        OldTermWith,        // like OldTermAlone, but the leader gets entry `index` of its own term
        LacksEntries,       // `node`, from `index` on, compared with the leader `peer`
        ConflictingEntries, // the same
        ExtraEntries,       // the same
        ChangeWaits,        // the leader `node` postpones a membership change because of `judgement`

        // Clients.
        GaveUp,           // at `time`
        Appends,          // `node` takes the request as entry `index`, at `time`
        EntryRemoved,     // `node` replies that it has removed the request's entry
        NoLease,          // `node` had none when the read arrived
        ReadNeedsOwnTerm, // `node` has committed no entry of its term

        // What can happen in any future.
        LeadsWithout,          // `node` leads `term` and lacks the entry
        CanLead,               // `node` could be elected without it by `nodes`
        CanLeadAfterCrash,     // the same, after crashes that lose what is not on disk
        CanLeadAfterUpdate,    // the same, after it has received further entries
        OthersCanLead,         // `nodes` could be elected without the entry too
        NoSpareNode,           // one more failure may prevent all elections
        NoMajority,            // failures already prevent all elections
        LogsLimitVotes,        // outdated logs limit how many failures the cluster survives
        CanLeadAfterAppend,    // like CanLead, after it has appended an entry as the leader of `term`
        CanLeadAfterOverwrite, // like CanLead, after leaders have overwritten entries of voters; `peer` is the first
        LossUndecided, // `node` could be elected after such overwriting, but no order of leaders was found for it

        // A follower that has lost entries.
        StaleMatchIndex, // the leader `node` has the matchIndex `index` for `peer`, which lacks that entry

        // Facts that only present_reasons() states.
        WonTerm,         // `node` leads `term`
        TimedOutFirst,   // the same, and its timeout began that term
        FewRunning,      // a tally: only `nodes` are running
        FewCopies,       // a tally: only `nodes` store entry `index` of `term`
        OldTerm,         // entry `index` is of `term`, and `node` leads a later one
        CommitNotHeard,  // `node` has the commitIndex `index`
        LacksCommitted,  // `node` lacks the committed entry `index`
        NotApplied,      // `node` has not applied the committed entry `index`
        NotAsked,        // no RequestVote is on its way from `node` to `nodes`
        NothingInFlight, // between `client` and the nodes
        TermNotAdopted,  // `node` is in a term before `term`

        MakesMistake,         // `nodes` omit something because of `mistake`
        RefusedByMistake,     // `nodes` refuse their votes to `node` because of `mistake`
        RejectsLeader,        // `node` is in `term`, which is later than that of the leader `peer`
        LeaderLacksCommitted, // `node`, the leader of `term`, lacks the committed entry `index`

        // Nodes whose own lines an imported trace lacks.
        NoAnswerCounted, // the candidate `node` has counted no answer of `nodes`
        RefusalCounted,  // the candidate `node` has counted refusals of `nodes`
        NoKnownCandidate,
        MayLeadUnseen, // `nodes`

        CanStillWin, // manual mode: `node` wins `term` if its timer fires now and its messages are delivered first

        // Obstacles that outlast the present race for votes (lasting_obstacles.h).
        LogBehind,          // the logs of `nodes` are more up to date than that of `node`, and the rest is no majority
        LogBehindReachable, // the same, of the members that `node` can reach
        SlowVotes,     // `round_trip` from `node` to `nodes` may exceed its `timeout`; without a `node`, for all nodes
        WonEarlier,    // `peer` won `term`, in which `node` is a candidate
        WonWithVotes,  // the same before the run began, with the votes of `nodes`
        TermHadLeader, // the same, but the winner is unknown
        MajorityVotedForOther, // `nodes` voted for `peer` in `term`, in which `node` is a candidate

        FollowerUntil, // `node` is a follower in `term`, until it starts an election at `time`
    };

    Kind kind = Kind::NotReached;
    raft::NodeId node = raft::kNobody; // kClientSide: the client `client`
    raft::NodeSet nodes = {};
    raft::NodeId peer = raft::kNobody;
    raft::ClientId client = 0;
    raft::Term term = 0;
    raft::Index index = 0;
    sim::Time time = 0;
    std::string_view message = {}; // one of raft::kBodyNames
    raft::Judgement judgement = {};

    // For tallies. In joint consensus, `members` is the group that is further from its majority.
    raft::NodeSet members = {};
    raft::Quorum::Group group = raft::Quorum::Group::Members;
    bool is_final = false; // the count at the end of an attempt that fails, instead of the present one

    std::optional<raft::Mistake> mistake = {}; // in a tally: the mistake that takes half for a majority

    sim::Range round_trip = {}; // without the writes to disks
    sim::Range timeout = {};
};

constexpr bool is_outcome(Statement::Kind kind) {
    using enum Statement::Kind;
    return kind == Reached || kind == NotReached || kind == TimeStopped || kind == NeverCommitted;
}

// The names of the kinds in the catalogs, in the order of the enumerators.
inline constexpr auto kStatementNames = std::to_array<std::string_view>({
    // clang-format off
    "reached", "not_reached", "time_stopped", "never_committed", "stopped", "paused", "disconnected", "too_slow",
    "not_member", "no_timer", "later_term", "voted_for_other", "newer_log", "not_reported", "rule_disabled",
    "no_leader", "leader_stopped", "leader_paused", "no_candidate", "not_candidate", "transferring", "votes",
    "pre_votes", "copies", "confirmations", "followers", "stores", "own_disk", "request_later", "request_held",
    "request_in_flight", "request_cut", "request_lost", "request_dropped", "receiver_stopped", "refused",
    "voted_for_itself", "reply_held", "reply_in_flight", "reply_cut", "reply_lost", "reply_dropped", "reply_undone",
    "reply_ignored", "nothing_sent", "entry_not_sent", "election_starts", "pre_vote_starts", "split_vote",
    "only_one_heard", "nobody_heard", "timer_reset", "if_timer_fired", "elected", "steps_down", "learns_term",
    "no_quorum_check", "not_committed", "known_committed", "leader_unaware", "other_committed", "request_committed",
    "leader_lacks", "old_term_alone", "old_term_with", "lacks_entries", "conflicting_entries", "extra_entries",
    "change_waits", "gave_up", "appends", "entry_removed", "no_lease", "read_needs_own_term", "leads_without",
    "can_lead", "can_lead_after_crash", "can_lead_after_update", "others_can_lead", "no_spare_node", "no_majority",
    "logs_limit_votes", "can_lead_after_append", "can_lead_after_overwrite", "loss_undecided", "stale_match_index",
    "won_term", "timed_out_first", "few_running", "few_copies", "old_term", "commit_not_heard", "lacks_committed",
    "not_applied", "not_asked", "nothing_in_flight", "term_not_adopted", "makes_mistake", "refused_by_mistake",
    "rejects_leader", "leader_lacks_committed", "no_answer_counted", "refusal_counted", "no_known_candidate",
    "may_lead_unseen", "can_still_win", "log_behind", "log_behind_reachable", "slow_votes", "won_earlier",
    "won_with_votes", "term_had_leader", "majority_voted_for_other", "follower_until",
    // clang-format on
});
static_assert(kStatementNames.size() == static_cast<std::size_t>(Statement::Kind::FollowerUntil) + 1);

constexpr std::string_view name_of(Statement::Kind kind) {
    return kStatementNames[static_cast<std::size_t>(kind)];
}

} // namespace why::inline abi
