#include "raft/why/answers/outlook.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

#include "raft/history/replay.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "raft/why/answers/log_comparison.h"
#include "raft/why/answers/needs_of_elections.h"
#include "raft/why/answers/needs_of_entries.h"
#include "raft/why/answers/present_leader.h"
#include "raft/why/what_if/what_if.h"

namespace why {
namespace {

using Needs = std::vector<Condition>;

bool is_missing(const Condition& condition) {
    return condition.status == Status::Missing;
}

// True if a vote is only missing in this term.
bool is_of_one_term(const Without& one) {
    return !needs_repair(one.by) && one.link == Hindrance::None && !one.stopped && one.by != Hindrance::NewerLog &&
           !one.newer_log;
}

// The place in a log that the claim is about, if it is about one.
std::optional<Committed> entry_of(const Claim& claim) {
    if (const auto* committed = std::get_if<Committed>(&claim)) return *committed;
    if (const auto* known = std::get_if<KnowsCommitted>(&claim)) return Committed{known->node, known->index};
    if (const auto* safe = std::get_if<IsSafe>(&claim)) return Committed{safe->node, safe->index};
    return std::nullopt;
}

// True if the condition is only about one election: the next one may end differently. `of_any`: it does not matter who
// wins, so a voter with a newer log may do so itself.
bool is_of_one_election(const Condition& condition, bool of_any) {
    const auto count = [&](bool newer_log_counts) {
        return condition.have.size() + std::ranges::count_if(condition.without, [&](const Without& one) {
                   return is_of_one_term(one) || (newer_log_counts && one.by == Hindrance::NewerLog);
               });
    };
    switch (condition.need) {
        case Need::VoteIsFree:
        case Need::VoteIsGranted:
        case Need::CandidateNotBehind: return true;
        case Need::IsAsked: return std::ranges::all_of(condition.without, is_of_one_term);
        case Need::HasVotes: return count(of_any) >= condition.needed;
        case Need::WouldGetVotes: return count(false) >= condition.needed;
        default: return false;
    }
}

// True if the run goes on to where the same is still missing.
bool stays_missing(const Condition& condition, const Needs& later) {
    return std::ranges::any_of(later, [&](const Condition& one) {
        // An entry that no leader can carry along yet is one that a leader does not commit by counting.
        const bool carried =
            condition.need == Need::CarriedByNext && (one.need == Need::OfLeadersTerm || one.need == Need::LeaderKnows);
        const bool copied = condition.need == Need::HeldByMajority && one.need == Need::StoredByMajority;
        const bool stands = condition.need == Need::WouldGetVotes && one.need == Need::HasVotes;
        return carried || copied || stands || one.need == condition.need;
    });
}

// The nodes that must run for the claim to become true, whoever else does.
raft::NodeSet nodes_of(const Claim& claim) {
    raft::NodeSet nodes;
    if (const auto* leads = std::get_if<Leads>(&claim)) nodes.insert(leads->node);
    if (const auto* known = std::get_if<KnowsCommitted>(&claim)) nodes.insert(known->node);
    if (const auto* log = std::get_if<HasLeadersLog>(&claim)) nodes.insert(log->node);
    if (const auto* value = std::get_if<IsUpToDate>(&claim)) nodes.insert(value->node);
    if (const auto* votes = std::get_if<HasVote>(&claim)) nodes.insert(votes->node);
    if (const auto* votes = std::get_if<VotesFor>(&claim)) {
        nodes.insert(votes->node);
        nodes.insert(votes->candidate);
    }
    return nodes;
}

// True if the condition is soon met by itself where others can go on: a node gets the entry that makes it a member, a
// candidate those that it lacks, a leader steps down that is refused, and a paused one is replaced.
bool may_pass(const Condition& condition) {
    return condition.need == Need::IsMember || condition.need == Need::CandidateUpToDate ||
           condition.need == Need::LeaderNotBehind || condition.need == Need::Runs;
}

// True if this node is still missed in the end: no node leads without its vote, or it alone knew of a change.
bool is_missed(NodeId node, const Outlook& outlook) {
    return std::ranges::any_of(outlook.missing, [&](const Condition& one) {
        if (one.need == Need::ChangeIsWanted) return one.node == node;
        return !outlook.led && std::ranges::count(one.without, node, &Without::node) > 0;
    });
}

// The condition is missing now, and not when the run has gone on.
void resolve(Condition& condition) {
    if (condition.need == Need::HeldByMajority) {
        condition.status = Status::Waits; // it still matters then, and is met
    } else {
        condition.resolves = true;
    }
}

// The node that must get all of the leader's log for the claim to become true.
std::optional<NodeId> node_to_catch_up(const Claim& claim, const sim::World& world) {
    if (const auto* has_log = std::get_if<HasLeadersLog>(&claim)) return has_log->node;
    if (!std::holds_alternative<HasVote>(claim)) return std::nullopt;
    const Needs needs = conditions_of(claim, world);
    const auto behind = std::ranges::find(needs, Need::HasCaughtUp, &Condition::need);
    const bool gets_entries = behind != needs.end() && std::ranges::none_of(needs, is_missing);
    return gets_entries ? std::optional(behind->peer) : std::nullopt;
}

// What the claim lacks in `later`, if it still speaks of the same thing there.
std::vector<Condition> missing_later(const Claim& claim, const sim::World& now, const sim::World& later) {
    if (const auto entry = entry_of(claim)) {
        const auto term_in = [&](const sim::World& world) {
            const raft::Log& log = sim::log_of(world.servers[entry->node]);
            return entry->index <= log.last_index() ? log.term_at(entry->index) : 0;
        };
        if (term_in(later) != term_in(now)) {
            Needs needs{{.need = Need::StaysInLog, .status = Status::Missing, .node = entry->node}};
            const raft::Entry& lost = sim::log_of(now.servers[entry->node]).at(entry->index);
            const raft::Log* committed = sim::Commitments(later).log(); // where the client's next try may be
            const sim::EntryId same =
                committed == nullptr ? sim::EntryId{} : committed_request(later, *committed, lost);
            if (same.index != 0) {
                needs.push_back({.need = Need::RequestIsNew,
                                 .status = Status::Missing,
                                 .other_term = same.term,
                                 .index = same.index});
            }
            return needs;
        }
    }
    if (const auto* answered = std::get_if<IsAnswered>(&claim)) {
        const sim::Client& client = *sim::find_client(later, answered->client);
        const raft::RequestNumber request = sim::find_client(now, answered->client)->request;
        if (client.request != request) { // the client has gone on to another one
            const auto past = std::ranges::find(client.recent.past, request, &sim::Client::PastRequest::request);
            if (past == client.recent.past.end()) return {};
            const bool failed = past->state == sim::Client::State::Failed;
            return {{.need = failed ? Need::RequestAccepted : Need::StillAsks,
                     .status = Status::Missing,
                     .due = past->ended}};
        }
    }
    if (std::holds_alternative<HasVote>(claim) && !is_applicable(claim, later)) {
        return {{.need = Need::ChangeIsWanted, .status = Status::Missing, .node = *present_leader(now)}};
    }
    const auto leader = running_leader(later);
    if (const auto behind = leader ? node_to_catch_up(claim, later) : std::nullopt) {
        const raft::Log& before = now.servers[*leader].node.log;
        const raft::Log& after = later.servers[*leader].node.log;
        const sim::EntryId last{before.last_index(), before.last_term()};
        const bool gets_all = sim::contains_entry(sim::log_of(later.servers[*behind]), last);
        const bool goes_on =
            replicates_to(later.servers[*leader].node, *behind) &&
            std::ranges::any_of(later.clients, [](const sim::Client& one) { return one.load.is_active(); });
        if (gets_all && goes_on && after.last_index() > last.index && leader == running_leader(now)) {
            return {{.need = Need::NoNewEntries, .status = Status::Missing, .node = *behind, .peer = *leader}};
        }
    }
    std::vector<Condition> conditions;
    if (is_applicable(claim, later) && !is_true(claim, later)) conditions = conditions_of(claim, later);
    // The last refusal may have had another reason.
    if (const auto* votes = std::get_if<VotesFor>(&claim);
        votes != nullptr && !later.config.options.disabled_rules.contains(raft::Rule::VoteOnlyIfUpToDate) &&
        more_up_to_date(sim::log_of(later.servers[votes->node]), sim::log_of(later.servers[votes->candidate]))) {
        conditions.push_back({.need = Need::CandidateUpToDate,
                              .status = Status::Missing,
                              .node = votes->node,
                              .peer = votes->candidate});
    }
    // The conditions for committing an entry do not tell why nobody leads.
    if (std::holds_alternative<Committed>(claim) && !leader) {
        std::ranges::copy(conditions_of(HasLeader{}, later), std::back_inserter(conditions));
    }
    std::erase_if(conditions, std::not_fn(is_missing));
    // What becomes of a message depends on its way and its receiver only.
    if (!conditions.empty() || std::holds_alternative<Arrives>(claim)) return conditions;
    // Most things wait for a leader that a majority hears.
    conditions = leader ? Needs{majority_connected(later, *leader)} : conditions_of(HasLeader{}, later);
    std::erase_if(conditions, [&](const Condition& one) { return !is_missing(one) || needs_no_majority(one, later); });
    return conditions;
}

std::optional<Condition> end_of_leader(const Course& course, const sim::World& now) {
    const auto leader = running_leader(now);
    const sim::Time at = leader ? course.stepped_down(*leader) : sim::kNever;
    if (at == sim::kNever) return std::nullopt;
    return Condition{
        .need = Need::LeaderChanges, .which = Case::StepsDown, .status = Status::Missing, .node = *leader, .due = at};
}

// True if the condition waits for what the present leader sends or takes, or for the answers to that.
bool waits_for_leader(const Condition& one) {
    const bool sends = one.need == Need::EntriesCome || one.need == Need::PreviousMatches ||
                       one.need == Need::HearsFromLeader || one.need == Need::StoredByMajority ||
                       one.need == Need::MajorityAnswered || one.need == Need::RequestIsTaken;
    return sends && one.status == Status::Waits;
}

// What is said to be missing if nothing else explains why the claim has not become true.
Condition hindered_by(const Course& course, const Claim& claim, bool led) {
    Condition hindered{.need = Need::ComesByItself, .status = Status::Missing};
    if (const auto* leads = std::get_if<Leads>(&claim)) {
        hindered.node = leads->node;
        hindered.elections = course.of(leads->node);
        return hindered;
    }
    if (const auto* votes = std::get_if<VotesFor>(&claim)) {
        hindered.node = votes->node;
        hindered.peer = votes->candidate;
        hindered.elections = course.between(votes->candidate, votes->node);
        return hindered;
    }
    if (const auto* answered = std::get_if<IsAnswered>(&claim))
        hindered.lost_messages = course.lost_messages(answered->client);
    // Who is not elected beside a leader that remains does not matter.
    const Elections all = course.all();
    if (!led || all.won > 1) hindered.elections = all;
    return hindered;
}

} // namespace

std::optional<Outlook> outlook_of(const history::Run& run, history::BranchTime position, const Claim& claim,
                                  std::uint64_t most) {
    const sim::World world = history::replay(run, position).world();
    if (world.config.time_mode == sim::TimeMode::Manual || !sim::Capabilities(world).can_simulate())
        return std::nullopt;
    const std::optional<Goal> goal = Goal::of(claim, world);
    if (!goal) return std::nullopt;
    const Variation nothing_more{.keep = run.inputs(position.branch).count_until(position.at)};
    Trial trial(run, position.branch, nothing_more, *goal, position.at, position.at + kTrialDuration);
    if (!trial.advance(most)) return std::nullopt;
    return outlook_after(trial, claim, world);
}

Outlook outlook_after(const Trial& trial, const Claim& claim, const sim::World& now) {
    const auto leader = running_leader(trial.world());
    if (trial.at()) {
        const bool changes = leader && leader != running_leader(now);
        return Outlook{.reached = trial.at(),
                       .missing = {},
                       .new_leader = changes ? *leader : raft::kNobody,
                       .deposed = end_of_leader(trial.course(), now),
                       .otherwise = hindered_by(trial.course(), claim, leader.has_value())};
    }
    // What a node knows depends on who leads; other claims are about one node, whoever leads.
    const bool depends = std::holds_alternative<KnowsCommitted>(claim) || std::holds_alternative<IsUpToDate>(claim);
    const bool changes = depends && leader && leader != present_leader(now);
    Needs missing = missing_later(claim, now, trial.world());
    if (trial.course().all().won > 1 && !std::holds_alternative<Leads>(claim)) {
        // Leaders come and go: how the election at the very end stands does not matter.
        std::erase_if(missing, [](const Condition& one) { return one.need == Need::HasVotes; });
    }
    return Outlook{.reached = std::nullopt,
                   .missing = std::move(missing),
                   .new_leader = changes ? *leader : raft::kNobody,
                   .led = leader.has_value(),
                   .about = nodes_of(claim),
                   .deposed = end_of_leader(trial.course(), now),
                   .otherwise = hindered_by(trial.course(), claim, leader.has_value())};
}

void settle(std::vector<Condition>& conditions, const Outlook& outlook) {
    if (outlook.reached) {
        // Another election now would be worse than the one that comes, unless that one is not won either.
        const bool in_vain = outlook.otherwise.elections.all > outlook.otherwise.elections.won;
        std::erase_if(conditions, [&](const Condition& one) {
            return one.need == Need::WouldGetVotes && is_missing(one) && !in_vain;
        });
        for (Condition& one : conditions) {
            if (is_missing(one)) resolve(one);
        }
        // What the present leader would send does not come.
        const auto first = std::ranges::find_if(conditions, waits_for_leader);
        if (first == conditions.end() || outlook.new_leader == raft::kNobody) return;
        first->resolves = true;
        conditions.erase(std::next(first), conditions.end());
        if (outlook.deposed) conditions.emplace_back(*outlook.deposed).status = Status::Waits;
        conditions.push_back({.need = Need::LeaderChanges, .status = Status::Waits, .peer = outlook.new_leader});
        return;
    }
    const bool new_reason = outlook.new_leader != raft::kNobody && !outlook.missing.empty();
    // What the present leader lacks no longer matters then; but an entry that is removed has never got what it lacks.
    const bool removed =
        std::ranges::find(outlook.missing, Need::StaysInLog, &Condition::need) != outlook.missing.end();
    for (Condition& one : conditions) {
        const bool stays =
            (one.need == Need::Runs && (outlook.about.contains(one.node) || is_missed(one.node, outlook))) ||
            (one.need == Need::LeaderNotBehind && !outlook.led); // no other leader came of it
        const Condition& otherwise = outlook.otherwise;
        const bool stood = one.need == Need::Stands && otherwise.elections.all > 0 &&
                           (one.node == otherwise.node || one.node == otherwise.peer);
        if (is_missing(one) && stood) resolve(one); // later it did, but did not win
        const bool refuses =
            one.need == Need::CandidateUpToDate && otherwise.elections.without[place_of(NoWinner::NewerLog)] > 0;
        const bool passes =
            !stays && !refuses && ((new_reason && !removed) || (may_pass(one) && !outlook.missing.empty()));
        if (is_missing(one) && passes && !stays_missing(one, outlook.missing)) resolve(one);
        one.in_vain = one.resolves;
    }
    const bool of_any = std::ranges::find(conditions, Need::HasCandidate, &Condition::need) != conditions.end();
    const auto lacks = [](const Condition& one) { return is_missing(one) && !one.resolves; };
    Needs later = outlook.missing;
    std::erase_if(later, [&](const Condition& one) {
        const auto said = [&](const Condition& now) { return lacks(now) && stays_missing(now, {one}); };
        return is_of_one_election(one, of_any) || std::ranges::any_of(conditions, said);
    });
    const bool lasts = std::ranges::any_of(conditions, [&](const Condition& one) {
        // What a new leader needs matters only if there will be one.
        const bool matters = one.need != Need::CarriedByNext || outlook.led;
        return lacks(one) && matters && !is_of_one_election(one, of_any);
    });
    if (!lasts && outlook.deposed && std::ranges::any_of(conditions, waits_for_leader)) {
        conditions.push_back(*outlook.deposed);
    }
    // A node that stands and does not win: what it lacks then matters more than why it does not stand again.
    const bool in_vain = !lasts && outlook.otherwise.node != raft::kNobody && outlook.otherwise.elections.all > 0;
    if (in_vain) conditions.push_back(outlook.otherwise);
    // What ends the question itself matters most.
    const bool ended = std::ranges::any_of(later, [](const Condition& one) {
        return one.need == Need::RequestIsNew || one.need == Need::PlaceIsFree || one.need == Need::EntryRemains ||
               one.need == Need::StillAsks || one.need == Need::ChangeIsWanted || one.need == Need::AsksLeader;
    });
    if (new_reason || removed || ended || !lasts) {
        for (Condition& one : later) {
            one.later = one.need != Need::NoNewEntries; // that is so all the time
            conditions.push_back(std::move(one));
        }
    }
    const bool explained = lasts || in_vain || !later.empty();
    if (!explained) conditions.push_back(outlook.otherwise);
}

} // namespace why
