// The kinds of conditions that an answer to "why not?" can list (conditions.h).
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace why {

// Comments say what the fields of Condition mean for each.
enum class Need : std::uint8_t {
    // For any claim about a process.
    Runs, // `node`
    // To commit an entry.
    LeaderHasIt,      // `node` leads `term` and has the entry; otherwise `peer` leads, if there is a leader.
                      // `other_term`: that term is over (present_leader.h)
    StoredByMajority, // as far as the leader `node` knows (§5.3)
    HeldByMajority,   // used instead if no leader has the entry
    OfLeadersTerm,    // `other_term`: of the entry; `term`: of the leader `node` (§5.4.2)
    CarriedAlong,     // the entry is committed together with the later entry `index`, which is of the leader's term
    CarriedByNext,    // the next leader commits it together with an entry of its own term; `other_term`: of the entry
    PlaceIsFree,      // otherwise another entry, of `other_term`, is committed at `index`, and `have` store that one
    RequestIsNew,     // the same request is committed as entry `index` of `other_term`, in `have`; Missing: and so is
                      // another entry in this one's place
    // To know that an entry is committed.
    IsCommitted,     // `have`: the nodes that know it
    LeaderKnows,     // `node` leads and knows that the entry is committed
    HearsFromLeader, // `node` receives messages from `peer`
    // To become leader.
    Stands,        // `node` is a candidate in `term`; otherwise its timer fires at `due`, unless `peer` still leads.
                   // `have` refuse it in Pre-Vote
    HasVotes,      // `node` has the votes of a majority
    WouldGetVotes, // `node` would get them if it became a candidate now
    MajorityConnected, // a majority runs and can exchange messages with `node`
    HasCandidate, // there is a candidate; otherwise the messages of `peer`, whose term is over, may keep nodes from
                  // standing. `have`: as of Stands
    // To get the vote of `node` for `peer`, in the order in which the voter checks (RequestVote 1 and 2).
    IsAsked,            // the voter receives the request
    CandidateNotBehind, // `term`: of the candidate; `other_term`: of the voter
    VoteIsFree,         // otherwise the voter has voted for `peer` in `term`
    CandidateUpToDate,  // the candidate's log is at least as up to date as the voter's
    VoteIsGranted,      // otherwise the voter refused in `term`, for a reason that its present state no longer shows
    // To make the follower `node` accept the entries of `peer` (AppendEntries 1 and 2).
    HasLeader,       // `peer` leads `term`. `other_term`: that term is over (present_leader.h)
    LeaderNotBehind, // `term`: of the leader; `other_term`: of the follower
    PreviousMatches, // the follower has entry `index` of `term`
    EntriesCome,     // the leader sends the entries, and the follower appends them
    ConflictComes, // the follower's log has more than the leader's, from `index` on, until an entry conflicts with that
    // To get a client's request answered.
    RequestAccepted, // a node that the client asked accepts the request
    StillAsks,       // the client has not given up
    EntryRemains,    // otherwise `node` told the client that its entry was removed; `have` have a copy of it
    AsksLeader,      // the client has sent the request to `node`, which leads
    RequestIsTaken,  // `node` has appended the request as entry `index`
    AnswerComes,     // the answer of `node` arrives
    // To deliver a message from `node` to `peer`.
    LinkWorks,
    IsNotLost,
    IsDue, // it arrives at `due`
    // For an entry to be safe: `node` lacks it and could lead without it, with the votes of `have`.
    NobodyLeadsWithout,
    // For a leader of an old term to step down: it hears from a node of a later one, for example from `peer`.
    HearsOfLaterTerm,
    // To survive a failure: after any further one, some node still reaches a majority. `have` run.
    MoreThanMajority,
    // The same, if no node reaches a majority even now.
    AnyMajority,
    // For an entry to be committed: `node` keeps it in its log.
    StaysInLog,
    // For a node to get the leader's log: `peer` leads by then, instead of the present leader.
    LeaderChanges,
    // `node` has a part in the cluster's decisions (§6). Otherwise it does not stand.
    IsMember,
    // A leader sends its log to `node`; otherwise it is no member, and `peer`, or whoever leads next, sends it nothing.
    IsSentLog,
    // To answer a GET without a log entry.
    ReadIsTaken,      // `node` leads and has the request
    TermHasBegun,     // `node` has committed an entry of its own `term`, `index` being the first
    MajorityAnswered, // `have` answered what `node` sent after the request came
    // For a value or an answer: `node` applies what it knows to be committed.
    Applies,
    // For a node to get the leader's log: the leader `peer` goes on appending entries, and `node` gets each of them
    // later.
    NoNewEntries,
    // A leader hands over: `peer` tells `node` to stand for election, which it does at `due`. Otherwise it does not
    // learn whether `node` has every entry, or what it told got lost.
    ToldToStand,
    // To get a client's request answered: `node` takes requests; otherwise it hands over to `peer`.
    TakesRequests,
    // For a node to get the leader's log, or to know what is committed: the leader `peer` learns what `node` has;
    // otherwise it goes on sending what it sends now.
    LeaderHears,
    // For a leader to step down without hearing of a later term: `node` notices that no majority answers it
    // (thesis 6.2).
    NoticesSilence,
    // To become a member: the leader `node` may begin the next change. Otherwise it first has to commit entry `index`.
    ChangeMayBegin,
    // To become a member: the leader `node` knows that `peer` has everything up to entry `index`.
    HasCaughtUp,
    // To become a member: the leader `node` still leads; else the change is forgotten.
    ChangeIsWanted,
    // For any claim, if none of the others shows why it does not become true by itself (outlook.h). `elections`: those
    // that came instead; of `node`, if it is to lead; to `peer`, if it wants the vote of `node`.
    ComesByItself,
};

// Stable names in the order of Need: translations and files use them.
inline constexpr std::array<std::string_view, 57> kNeedNames{"runs",
                                                             "leader_has_it",
                                                             "stored_by_majority",
                                                             "held_by_majority",
                                                             "of_leaders_term",
                                                             "carried_along",
                                                             "carried_by_next",
                                                             "place_is_free",
                                                             "request_is_new",
                                                             "is_committed",
                                                             "leader_knows",
                                                             "hears_from_leader",
                                                             "stands",
                                                             "has_votes",
                                                             "would_get_votes",
                                                             "majority_talks",
                                                             "somebody_stands",
                                                             "is_asked",
                                                             "candidate_not_behind",
                                                             "vote_is_free",
                                                             "candidate_up_to_date",
                                                             "vote_is_granted",
                                                             "somebody_leads",
                                                             "leader_not_behind",
                                                             "previous_matches",
                                                             "entries_come",
                                                             "conflict_comes",
                                                             "somebody_takes_it",
                                                             "still_asks",
                                                             "entry_remains",
                                                             "asks_leader",
                                                             "request_is_taken",
                                                             "answer_comes",
                                                             "link_is_whole",
                                                             "is_not_lost",
                                                             "time_has_come",
                                                             "nobody_leads_without",
                                                             "hears_of_later_term",
                                                             "more_than_majority",
                                                             "any_majority",
                                                             "stays_in_log",
                                                             "leader_changes",
                                                             "is_member",
                                                             "is_sent_log",
                                                             "read_is_taken",
                                                             "term_has_begun",
                                                             "majority_answered",
                                                             "applies",
                                                             "no_new_entries",
                                                             "told_to_stand",
                                                             "takes_requests",
                                                             "leader_hears",
                                                             "notices_silence",
                                                             "change_may_begin",
                                                             "has_caught_up",
                                                             "change_is_wanted",
                                                             "comes_by_itself"};
static_assert(kNeedNames.size() == static_cast<std::size_t>(Need::ComesByItself) + 1);

// Which of several things a condition says, where its nodes, terms and hindrances do not tell.
enum class Case : std::uint8_t {
    Usual,
    RuleOff,  // HearsFromLeader, EntriesCome: `node` gets the message, and the rule that acts on it is switched off
    Snapshot, // HearsFromLeader, EntriesCome: the next message is a snapshot; of EntriesCome: up to entry `index`
    // LeaderHasIt
    LeadsToo, // asked about a whole log: `peer` leads `term` as well, because a rule is switched off
    // PlaceIsFree
    Before, // not the entry itself conflicts, but the earlier one at `index`
    // HearsFromLeader
    LosesSome, // the link loses some of the messages
    // Stands
    Leads,         // `node` leads already
    AsksInVain,    // it asks first who would vote for it, and no majority would (Pre-Vote)
    Overtaken,     // while it asks, it votes for `peer`. HasLeader: a running node leads, but not the newest term
    VotesForOther, // its timer starts anew because it votes for `peer`
    // HasCandidate
    NoMember, // no member is one; a server that does not know of its removal may be
    // WouldGetVotes
    OnlyAsks, // `have` only say that they would vote; `node` does not stand (Pre-Vote)
    // VoteIsGranted
    WouldRefuse, // if it were asked now
    WillRefuse,  // when the request arrives
    // EntriesCome
    Conflicts, // they replace entries of `node`
    Keeps,     // `node` keeps its entries that conflict, because that rule is switched off
    NoAnswer,  // `peer` sends its snapshot again and again, because no answer of `node` reaches it
    // AsksLeader
    TookIt,      // `node` does not lead and has appended the request, because that rule is switched off
    Astray,      // `node` sends the client on to `peer`, which no longer leads
    KnowsNobody, // `node` is no member and knows no leader
    // NobodyLeadsWithout
    Several,      // each of `have` could lead
    LeadsWithout, // `node` leads `term` already
    OtherMembers, // after it has got entry `index`, which changes the members
    Later,        // after it has got what is on its way to it
    Overwritten,  // the same, and it has the entry until then
    Disk,         // after a crash, because the entry is not on its disk
    VotersCrash,  // after a crash of voters on whose disks the entry is not
    AllCrash,     // after both
    // MoreThanMajority, AnyMajority
    ByLogs, // nodes and links alone would allow more: some voters have logs that are more up to date
    // LeaderChanges
    StepsDown, // the present leader `node` does, at `due`
    // IsMember
    Left,     // `node` does not know that it was removed, and lacks the committed entry `index`
    Unaware,  // it lacks the entry that makes it a member
    NotAsked, // by the log of the candidate `peer` it is none
    Unknown,  // the candidate `peer` lacks the entry that makes it one
    // ToldToStand
    Told, // `peer` has told it, and no longer hands over to it
    // ChangeMayBegin
    Own, // entry `index` is the one that makes `peer` a member
    // HasCaughtUp
    Lacks, // `peer` does not have the entries; otherwise the leader only has not heard of that
};

// Stable names in the order of Case: translations use them.
inline constexpr std::array<std::string_view, 37> kCaseNames{
    "",           "rule_off",      "snapshot",      "leads_too",   "before",
    "loses_some", "leads",         "asks_in_vain",  "overtaken",   "votes_for_other",
    "no_member",  "only_asks",     "would_refuse",  "will_refuse", "conflicts",
    "keeps",      "no_answer",     "took_it",       "astray",      "knows_nobody",
    "several",    "leads_without", "other_members", "later",       "overwritten",
    "disk",       "voters_crash",  "all_crash",     "by_logs",     "steps_down",
    "left",       "unaware",       "not_asked",     "unknown",     "told",
    "own",        "lacks"};
static_assert(kCaseNames.size() == static_cast<std::size_t>(Case::Lacks) + 1);

} // namespace why
