#include "raft/why/answers/votes_if_it_stood.h"

#include <algorithm>

#include "raft/why/answers/coming.h"
#include "raft/why/answers/coming_votes.h"
#include "raft/why/answers/log_comparison.h"
#include "raft/why/answers/missing_vote.h"
#include "raft/why/answers/needs_of_members.h"
#include "raft/why/answers/played_election.h"
#include "raft/why/answers/refusal.h"

namespace why {
namespace {

// Says what the voter will be like when it is asked, if it is not so yet.
Hindrance seen_from_now(const sim::World& now, const raft::Node& candidate, raft::NodeId voter, Hindrance by) {
    const raft::Term term = candidate.current_term;
    const Hindrance by_now = refusal(now, candidate, term, voter);
    if (by_now == Hindrance::NewerLog || by_now == by || (is_of_leader(by_now) && is_of_leader(by))) return by_now;
    const raft::Node& present = now.servers[voter].node;
    const bool has_voted = present.current_term == term && present.voted_for != raft::kNobody;
    if (by == Hindrance::OtherVote && has_voted) return by;
    // Now it would refuse for another reason, because it still hears a leader.
    if (by == Hindrance::NewerLog && more_up_to_date(present.log, candidate.log)) return by;
    return refusal_to_come(by);
}

// Is the question whether the voter would vote, or the answer, still on its way?
bool is_asking(const sim::World& world, raft::NodeId asks, raft::NodeId voter) {
    const auto belongs = [&](const raft::Message& one) {
        const bool question = one.from == asks && one.to == voter;
        const bool answer = one.from == voter && one.to == asks;
        return (question && std::holds_alternative<raft::RequestPreVote>(one.body)) ||
               (answer && std::holds_alternative<raft::RequestPreVoteReply>(one.body));
    };
    return find_coming(world, belongs).has_value();
}

} // namespace

Hindrance reason_at_end(const sim::World& now, const PlayedElection& played, raft::NodeId voter) {
    const raft::Node& candidate = played.candidate;
    if (voter == candidate.id) return Hindrance::SlowDisk;
    const auto refused = std::ranges::find(played.refusals, voter, &Refusal::voter);
    if (refused != played.refusals.end()) {
        return seen_from_now(now, candidate, voter, refusal_by(refused->by));
    }
    if (played.late.contains(voter)) return Hindrance::AsksNoMore;
    const Hindrance way = hindrance_between(now, candidate.id, voter);
    if (way != Hindrance::None) return way;
    if (const auto reply = coming_reply(played.world, candidate, voter)) {
        const auto& body = std::get<raft::RequestVoteReply>(reply->message->body);
        if (!body.vote_granted) return seen_from_now(now, candidate, voter, refusal_by(body.refused_by));
        return played.won ? Hindrance::None : Hindrance::TooLate;
    }
    if (coming_request(played.world, candidate, voter)) {
        const Hindrance by = refusal(played.world, candidate, candidate.current_term, voter);
        if (by != Hindrance::None) return seen_from_now(now, candidate, voter, by);
        return played.won ? Hindrance::None : Hindrance::TooLate;
    }
    // That a refusal comes late does not matter.
    const Hindrance by = refusal(now, candidate, candidate.current_term, voter);
    if (by != Hindrance::None) return by;
    if (is_asking(played.world, candidate.id, voter)) return Hindrance::TooLate;
    const raft::Options& options = now.config.options;
    const bool answers =
        options.disabled_rules.empty() && !options.extensions.contains(raft::Rule::DisregardCandidates);
    return answers ? Hindrance::Lost : Hindrance::NoAnswer;
}

std::optional<Condition> votes_if_it_stood(const sim::World& world, raft::NodeId node) {
    // In manual mode it depends on what the user lets happen meanwhile.
    const bool manual = world.config.time_mode == sim::TimeMode::Manual;
    const auto played = manual ? std::nullopt : play_election(world, node);
    if (!manual && !played) return std::nullopt;
    const raft::Node& candidate = world.servers[node].node;
    // A node that asks first does so in its present term.
    const bool asks_first = world.config.options.extensions.contains(raft::Rule::PreVote);
    const raft::Term term = candidate.current_term + (asks_first ? 0 : 1);
    Condition votes{.need = Need::WouldGetVotes, .node = node};
    for (const sim::Server& server : world.servers) {
        const raft::NodeId voter = server.node.id;
        Hindrance by = Hindrance::None;
        if (manual && voter != node) {
            by = hindrance_between(world, node, voter);
            if (by == Hindrance::None) by = refusal(world, candidate, term, voter);
        } else if (played && !played->votes.contains(voter)) {
            by = reason_at_end(world, *played, voter);
            if (by == Hindrance::None) continue; // a vote that comes after the election is not counted
        }
        if (by == Hindrance::None) {
            votes.have.insert(voter);
        } else {
            votes.without.push_back({voter, by});
        }
    }
    add_newer_logs(world, candidate, votes);
    count_members(votes, world.servers[node].node.configuration);
    const bool wins = played ? played->won : votes.have.size() >= votes.needed;
    const bool stands = played ? played->candidate.role != raft::Role::Follower : wins;
    if (asks_first && !stands) {
        if (std::ranges::count(votes.without, Hindrance::TooLate, &Without::by) > 0) return std::nullopt;
        votes.which = Case::OnlyAsks;
    }
    votes.status = wins ? Status::Met : Status::Missing;
    return votes;
}

} // namespace why
