// Explains why a claim is not true: lists the conditions for it under the rules of the paper, and the state of each in
// a world. When all conditions are met, the claim becomes true.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "raft/core/node.h"
#include "raft/why/claim.h"
#include "raft/why/course.h"
#include "raft/why/hindrance.h"

namespace why {

// The kinds of conditions. Comments say what the fields of Condition mean for each.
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
    PlaceIsFree,      // otherwise another entry, of `other_term`, is committed at `index`, and `have` store that one.
                      // `node`: this is true of an entry before it in the log of `node`
    RequestIsNew,     // the same request is committed as entry `index` of `other_term`, in `have`; Missing: and so is
                      // another entry in this one's place
    // To know that an entry is committed.
    IsCommitted,     // `have`: the nodes that know it
    LeaderKnows,     // `node` leads and knows that the entry is committed
    HearsFromLeader, // `node` receives messages from `peer`; `index`: the next one is a snapshot up to this entry
    // To become leader.
    Stands,        // `node` is a candidate in `term`; otherwise its timer fires at `due`, unless `peer` still leads.
                   // `other_term`: it leads that term already. `without`: it asks first who would vote for it, and no
                   // majority would (Pre-Vote); `have` refuse. `index` 1: its timer starts anew because it votes
                   // for `peer`
    HasVotes,      // `node` has the votes of a majority
    WouldGetVotes, // `node` would get them if it became a candidate now
    MajorityConnected, // a majority runs and can exchange messages with `node`
    HasCandidate, // there is a candidate; otherwise the messages of `peer`, whose term is over, may keep nodes from
                  // standing. `index` 1: only of members: others may stand, too. `have`: as of Stands
    // To get the vote of `node` for `peer`, in the order in which the voter checks (RequestVote 1 and 2).
    IsAsked,            // the voter receives the request
    CandidateNotBehind, // `term`: of the candidate; `other_term`: of the voter
    VoteIsFree,         // otherwise the voter has voted for `peer` in `term`
    CandidateUpToDate,  // the candidate's log is at least as up to date as the voter's
    VoteIsGranted,      // otherwise the voter refused in `term`, for a reason that its present state no longer shows;
                        // without a `term`: it would refuse now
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
    AsksLeader,      // the client has sent the request to `node`, which leads; otherwise this may send it on to `peer`,
                     // which led, or has it as entry `index` itself
    RequestIsTaken,  // `node` has appended the request as entry `index`
    AnswerComes,     // the answer of `node` arrives
    // To deliver a message from `node` to `peer`.
    LinkWorks,
    IsNotLost,
    IsDue, // it arrives at `due`
    // For an entry to be safe: `node` lacks it and could lead without it, with the votes of `have`. No `node`: all of
    // `have` could. `index`: an entry that it first gets and that changes the members.
    NobodyLeadsWithout,
    // For a leader of an old term to step down: it hears from a node of a later one, for example from `peer`.
    HearsOfLaterTerm,
    // To survive a failure: after any further one, some node still reaches a majority. `have` run.
    MoreThanMajority,
    // The same, if no node reaches a majority even now.
    AnyMajority,
    // For an entry to be committed: `node` keeps it in its log.
    StaysInLog,
    // For a node to get the leader's log: `peer` leads by then, instead of the present leader. `node`: that one steps
    // down at `due`.
    LeaderChanges,
    // `node` has a part in the cluster's decisions (§6). Otherwise it does not stand, or the candidate `peer` does not
    // ask it; with `index` it does not know that it was removed, because it lacks that committed entry.
    // `have`: by their logs it is a member, but it, or `peer`, lacks that entry.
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
    // learn whether `node` has every entry, or what it told got lost. `index` 1: it told it, and no
    // longer hands over to it.
    ToldToStand,
    // To get a client's request answered: `node` takes requests; otherwise it hands over to `peer`.
    TakesRequests,
    // For a node to get the leader's log, or to know what is committed: the leader `peer` learns what `node` has;
    // otherwise it goes on sending what it sends now.
    LeaderHears,
    // For a leader to step down without hearing of a later term: `node` notices that no majority answers it
    // (thesis 6.2).
    NoticesSilence,
    // To become a member: the leader `node` may begin the next change. Otherwise it first has to commit entry `index`;
    // with `peer`, which is that server, it is the entry that makes it a member.
    ChangeMayBegin,
    // To become a member: the leader `node` knows that `peer` has everything up to entry `index`. `have`: `peer`, if
    // it only has to tell the leader.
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

enum class Standing : std::uint8_t {
    Met,
    Waits,   // not met, but may become so without an act of the user
    Missing, // cannot be met in the present state
};

// A node that does not do what a condition requires, and the reason.
struct Without {
    NodeId node = 0;
    Hindrance by{};
    // Cut or Lossy: it is stopped or paused, in a later term, or has voted for another node, and this is true of its
    // link as well, or of all if no other node is meant. Stopped: it has voted for another node, and is stopped.
    Hindrance link = Hindrance::None;
    bool newer_log = false; // and it would not vote for the candidate either way
    friend bool operator==(const Without&, const Without&) = default;
};

// A condition and its state. Need says what the other fields mean.
struct Condition {
    Need need{};
    Standing standing{};
    NodeId node = raft::kNobody;
    NodeId peer = raft::kNobody;
    raft::Term term = 0;
    raft::Term other_term = 0;
    raft::Index index = 0;
    sim::Time due = sim::kNever;
    raft::NodeSet have{};           // nodes that do what is required
    int needed = 0;                 // how many nodes must do it; 0: the condition is not about a number of nodes
    raft::NodeSet members{};        // and of which; empty: of all
    raft::Quorum::Of of{};          // in joint consensus: of which members
    bool only_asks = false;         // WouldGetVotes: `have` only say that they would vote; it does not stand (Pre-Vote)
    bool lacks_both = false;        // in joint consensus: a majority of the other members is missing, too
    std::vector<Without> without{}; // nodes that do not do it
    Elections elections{};
    int lost_messages = 0; // of the client that waits for an answer
    bool resolves = false; // Missing, but the run goes on to a state in which it is met or no longer needed
    bool in_vain = false;  // it resolves, but something else is missing then
    bool later = false;    // Missing only after the run has been played on for kTried (outlook.h)
    friend bool operator==(const Condition&, const Condition&) = default;
};

// The conditions of a claim in the order in which a reader would check them. If the claim is true already, they are all
// met, or the list is empty. Conditions of rules that are switched off are left out. Requires makes_sense(claim,
// world).
std::vector<Condition> conditions_of(const Claim& claim, const sim::World& world);

// True if the condition asks for a majority, and the rule that does so is switched off.
bool needs_no_majority(const Condition& condition, const sim::World& world);

// The rule of the paper that a condition comes from, if any.
std::optional<raft::Rule> rule_of(Need need);

// Only members count: of joint consensus those of whom a majority is missing for good, or else those of whom more are
// missing.
void count_members(Condition& counted, const raft::Configuration& configuration);

// The standing of a condition about a number of nodes; Waits if enough of `without` may still follow by themselves.
Standing standing_of(const Condition& counted);

} // namespace why
