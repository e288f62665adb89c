#include "raft/why/answers/needs_of_votes.h"

#include <algorithm>
#include <utility>

#include "raft/why/answers/candidacy.h"
#include "raft/why/answers/coming_votes.h"
#include "raft/why/answers/log_comparison.h"
#include "raft/why/answers/missing_vote.h"
#include "raft/why/answers/needs_of_elections.h"
#include "raft/why/answers/needs_of_hand_over.h"
#include "raft/why/answers/needs_of_members.h"
#include "raft/why/answers/played_election.h"
#include "raft/why/answers/refusal.h"
#include "raft/why/answers/votes_if_it_stood.h"

namespace why {
namespace {

// Need::VoteIsGranted, missing: if the candidate asked now, the voter would refuse or take no notice, because it knows
// a leader. Nothing if the request would come when that is over.
std::optional<Condition> would_refuse(const sim::World& world, NodeId candidate, NodeId voter) {
    const raft::Node& node = world.servers[candidate].node;
    const bool may_ask =
        world.servers[candidate].up && node.role == raft::Role::Follower && !told_to_stand(world, candidate);
    if (!may_ask || !is_of_leader(refusal(world, node, node.current_term, voter))) return std::nullopt;
    const auto votes = votes_if_it_stood(world, candidate);
    if (!votes) return std::nullopt;
    const auto without = std::ranges::find(votes->without, voter, &Without::node);
    if (without == votes->without.end() || !is_of_leader(without->by)) return std::nullopt;
    return Condition{.need = Need::VoteIsGranted,
                     .which = Case::WouldRefuse,
                     .status = Status::Missing,
                     .node = voter,
                     .peer = candidate,
                     .without = {{voter, without->by}}};
}

} // namespace

std::vector<Condition> needs_of_vote(const sim::World& world, NodeId voter, NodeId candidate) {
    const raft::Node& candidate_node = world.servers[candidate].node;
    const sim::Server& server = world.servers[voter];
    const raft::Node& voter_node = server.node;
    const raft::RuleSet off = world.config.options.disabled_rules;
    const raft::RuleSet extensions = world.config.options.extensions;
    const Condition behind{
        .need = Need::CandidateUpToDate, .status = Status::Missing, .node = voter, .peer = candidate};
    const bool newer =
        more_up_to_date(voter_node.log, candidate_node.log) && !off.contains(raft::Rule::VoteOnlyIfUpToDate);
    std::vector<Condition> needs;
    if (const auto outside = never_stands(world, candidate)) return {*outside};
    if (const auto outside = is_not_asked(world, candidate, voter)) return {*outside};
    const auto reply = coming_reply(world, candidate_node, voter); // a vote would make the claim true
    // A candidate that has won sends no further requests, but one that is in flight will still be answered.
    const bool has_stood = candidate_node.voted_for == candidate; // in its present term
    if (is_candidate(world.servers[candidate]) && world.servers[candidate].paused) {
        needs.push_back(runs(world, candidate));
    }
    if (!has_stood || (!reply && !coming_request(world, candidate_node, voter))) {
        if (!server.up || server.paused) needs.push_back(runs(world, voter));
        const sim::Server& other = world.servers[candidate];
        const bool may_stand = other.up && (!other.paused || is_candidate(other));
        const Condition candidacy = may_stand ? candidacy_of(world, candidate) : runs(world, candidate);
        const bool follows = may_stand && other.node.role == raft::Role::Follower;
        if (const auto not_told = follows ? not_told_to_stand(world, candidate, false) : std::nullopt) {
            needs.push_back(*not_told);
        }
        needs.push_back(candidacy);
        if (candidacy.status != Status::Met) {
            if (newer) needs.push_back(behind);
            if (const auto refuses = would_refuse(world, candidate, voter)) needs.push_back(*refuses);
            // It asks first who would vote for it, and a majority would not.
            const bool asks_in_vain = candidacy.status == Status::Missing && may_stand &&
                                      candidacy.peer == raft::kNobody && candidacy.which != Case::Leads &&
                                      extensions.contains(raft::Rule::PreVote);
            auto votes = asks_in_vain ? votes_if_it_stood(world, candidate) : std::nullopt;
            if (votes) needs.push_back(std::move(*votes));
            // The vote is given whether or not its answer comes back; but one that asks first needs answers.
            const bool asks_first = extensions.contains(raft::Rule::PreVote);
            const Hindrance way =
                asks_first ? hindrance_between(world, candidate, voter) : hindrance_to(world, candidate, voter);
            if (way == Hindrance::Cut || way == Hindrance::Lossy) {
                needs.push_back({.need = Need::IsAsked,
                                 .status = Status::Missing,
                                 .node = voter,
                                 .peer = candidate,
                                 .without = {{voter, way}}});
            }
            return needs;
        }
    }
    Condition asked{.need = Need::IsAsked, .node = voter, .peer = candidate};
    const bool refused = reply || candidate_node.votes_refused.contains(voter);
    // Until the request arrives, the voter may change.
    const auto taken = !refused && is_timed(world) ? played_request(world, candidate_node, voter) : std::nullopt;
    if (!refused) {
        Hindrance by = reason_without_reply(world, candidate_node, voter);
        const auto request = coming_request(world, candidate_node, voter);
        const bool arrives = request && hindrance_of_link(world, candidate, voter) == Hindrance::None;
        if (arrives && (by == Hindrance::Cut || by == Hindrance::Lossy)) by = way_of(*request, Hindrance::SendersDisk);
        // A vote that comes too late to count is given all the same.
        bool comes = passes(by) || by == Hindrance::TooLate;
        if (comes && taken && !taken->answered) {
            const Hindrance by_now = known_leader(world, candidate_node, voter);
            by = is_of_leader(by_now) ? by_now : Hindrance::LeaderComes;
            comes = false;
        }
        asked.status = comes ? Status::Waits : Status::Missing;
        asked.without = {{voter, by}};
    }
    needs.push_back(asked);
    // To mend the link, or to deliver the request by hand, is not enough where the voter hears a leader.
    const Hindrance ignores = refusal(world, candidate_node, candidate_node.current_term, voter);
    const bool waits =
        !refused && (needs_repair(asked.without.front().by) || (!is_timed(world) && asked.status == Status::Waits));
    if (waits && is_of_leader(ignores) && server.up && !server.paused) {
        needs.push_back({.need = Need::VoteIsGranted,
                         .which = Case::WouldRefuse,
                         .status = Status::Missing,
                         .node = voter,
                         .peer = candidate,
                         .without = {{voter, ignores}}});
    }

    const sim::RecentVoteRequest* request = request_of(world, candidate_node, voter);
    const std::optional<raft::Rule> refused_by = request != nullptr ? request->refused_by : std::nullopt;
    const auto add = [&](raft::Rule rule, bool met, Condition condition) {
        // If the voter has refused, only the rule by which it did matters, and a log that it refuses in any term.
        const bool decided = refused_by && rule != *refused_by && (met || rule != raft::Rule::VoteOnlyIfUpToDate);
        if (off.contains(rule) || decided) return;
        condition.status = met ? Status::Met : Status::Missing;
        needs.push_back(condition);
    };
    add(raft::Rule::VoteOnlyInCurrentTerm, candidate_node.current_term >= voter_node.current_term,
        {.need = Need::CandidateNotBehind,
         .node = voter,
         .peer = candidate,
         .term = candidate_node.current_term,
         .other_term = voter_node.current_term});
    // What the voter did in a later term is no reason for its refusal in this one.
    const bool gone_on = refused_by && voter_node.current_term > candidate_node.current_term;
    const bool keeps_vote = // a later term would free it
        voter_node.current_term >= candidate_node.current_term || off.contains(raft::Rule::StepDownOnHigherTerm);
    const bool voted = keeps_vote && voter_node.voted_for != raft::kNobody;
    if (!gone_on) {
        add(raft::Rule::VoteOncePerTerm, !voted || voter_node.voted_for == candidate,
            {.need = Need::VoteIsFree,
             .node = voter,
             .peer = voted ? voter_node.voted_for : candidate,
             .term = voted ? voter_node.current_term : std::max(voter_node.current_term, candidate_node.current_term)});
    }
    add(raft::Rule::VoteOnlyIfUpToDate, !newer, behind);
    const auto missing = [](const Condition& one) { return one.status == Status::Missing; };
    if (taken && taken->refused_by && std::ranges::none_of(needs, missing)) {
        needs.push_back({.need = Need::VoteIsGranted,
                         .which = Case::WillRefuse,
                         .status = Status::Missing,
                         .node = voter,
                         .peer = candidate,
                         .term = candidate_node.current_term,
                         .without = {{voter, refusal_to_come(refusal_by(taken->refused_by))}}});
    }
    if (refused && std::ranges::none_of(needs, missing)) { // the voter has changed since
        needs.push_back({.need = Need::VoteIsGranted,
                         .status = Status::Missing,
                         .node = voter,
                         .peer = candidate,
                         .term = candidate_node.current_term});
    }
    return needs;
}

} // namespace why
