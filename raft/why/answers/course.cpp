#include "raft/why/answers/course.h"

#include <algorithm>

#include "raft/sim/logs.h"
#include "raft/why/answers/coming_votes.h"
#include "raft/why/answers/log_comparison.h"
#include "raft/why/answers/missing_copy.h"
#include "raft/why/answers/missing_vote.h"

namespace why {
namespace {

using raft::NodeEventKind;

// A vote that is given already would not have been the candidate's anyway if the voter's log is more up to date.
NoWinner reason_of_refusal(const sim::World& world, raft::Rule rule, raft::NodeId candidate, raft::NodeId voter) {
    if (rule == raft::Rule::VoteOnlyInCurrentTerm) return NoWinner::LaterTerm;
    const bool newer = !is_off(world, raft::Rule::VoteOnlyIfUpToDate) &&
                       more_up_to_date(world.servers[voter].node.log, sim::log_of(world.servers[candidate]));
    return rule == raft::Rule::VoteOncePerTerm && !newer ? NoWinner::VotesSplit : NoWinner::NewerLog;
}

// The first reason without which these nodes would have decided for the candidate.
template <class Election>
NoWinner reason_of(const Election& election, const raft::Configuration& deciders) {
    raft::NodeSet voters = election.counted;
    for (std::size_t reason = 0; reason < place_of(NoWinner::NoAnswer); ++reason) {
        voters = voters.union_with(election.not_counted[reason]);
        if (deciders.quorum(voters).is_reached()) return static_cast<NoWinner>(reason);
    }
    return NoWinner::NoAnswer;
}

} // namespace

Course::Election* Course::find(raft::NodeId candidate, raft::Term term) {
    const auto found = std::find_if(elections_.rbegin(), elections_.rend(), [&](const Election& one) {
        return one.candidate == candidate && one.term == term;
    });
    return found == elections_.rend() ? nullptr : &*found;
}

Course::Election& Course::begin(const raft::Node& candidate) {
    end_newest(candidate.id, false);
    Election election{
        .candidate = candidate.id, .term = candidate.current_term, .configuration = candidate.configuration};
    election.counted.insert(candidate.id);
    return elections_.emplace_back(election);
}

void Course::start(const sim::World& world) {
    for (const sim::Server& server : world.servers) {
        const raft::Node& candidate = server.node;
        if (!server.up || candidate.role != raft::Role::Candidate) continue;
        Election& election = begin(candidate);
        election.counted = candidate.votes_granted;
        election.counted.insert(candidate.id); // even if its disk has not written that yet
        for (const sim::Server& voter : world.servers) {
            const raft::NodeId id = voter.node.id;
            const sim::RecentVoteRequest* request = request_of(world, candidate, id);
            if (election.counted.contains(id) || request == nullptr) continue;
            // With a rule off, a vote may arrive and not count.
            const NoWinner missed =
                world.config.options.disabled_rules.empty() ? NoWinner::VotesLost : NoWinner::NoAnswer;
            const NoWinner reason = !request->answered ? NoWinner::HearsLeader
                                    : request->refused_by
                                        ? reason_of_refusal(world, *request->refused_by, candidate.id, id)
                                    : is_vote_coming(world, candidate, id) ? NoWinner::VotesLate // unless it is counted
                                                                           : missed;
            election.not_counted[place_of(reason)].insert(id);
        }
    }
}

Course::Election* Course::newest_of(raft::NodeId candidate) {
    const auto found = std::find_if(elections_.rbegin(), elections_.rend(),
                                    [&](const Election& one) { return one.candidate == candidate; });
    return found == elections_.rend() ? nullptr : &*found;
}

void Course::end_newest(raft::NodeId candidate, bool won) {
    Election* newest = newest_of(candidate);
    if (newest == nullptr || newest->ended) return;
    newest->ended = true;
    newest->won = won;
}

void Course::take(raft::NodeId node, const raft::NodeEvent& event, const sim::World& world) {
    // A voter may refuse in a later term than that of the request.
    const auto answers = [&](NoWinner reason) {
        const raft::Term term = value_of(event.reason, raft::Fact::MessageTerm).value_or(event.term);
        Election* asked = find(event.peer, term);
        // Where a rule is off, its reason does not tell that it is in a later term.
        if (asked == nullptr && event.kind == NodeEventKind::RefusesVote &&
            !value_of(event.reason, raft::Fact::MessageTerm)) {
            asked = newest_of(event.peer);
            if (asked == nullptr || asked->term >= event.term) return;
            reason = NoWinner::LaterTerm;
        }
        // A refusal that comes after the end decided nothing; a vote is late.
        const bool counts = asked != nullptr && (!asked->ended || reason == NoWinner::VotesLate);
        if (counts) asked->not_counted[place_of(reason)].insert(node);
    };
    switch (event.kind) {
        case NodeEventKind::RequestsPreVotes:
            if (asks_.contains(node)) ++only_asked_[node]; // the time before was in vain
            asks_.insert(node);
            break;
        case NodeEventKind::AcceptsHeartbeat:
        case NodeEventKind::AppendsEntries:
            if (asks_.contains(node)) ++only_asked_[node]; // it hears a leader, and asks no more
            asks_.remove(node);
            break;
        case NodeEventKind::StartsElection:
            asks_.remove(node);
            begin(world.servers[node].node);
            break;
        case NodeEventKind::BecomesLeader: end_newest(node, true); break;
        case NodeEventKind::StepsDown:
            end_newest(node, false);
            if (!stepped_down_[node]) stepped_down_[node] = world.now;
            break;
        case NodeEventKind::CountsVote:
            if (Election* own = find(node, event.term)) own->counted.insert(event.peer);
            break;
        case NodeEventKind::GrantsVote: { // unless it is counted. With a rule off, it may be of another term
            const bool of_term = value_of(event.reason, raft::Fact::MessageTerm).value_or(event.term) == event.term;
            answers(of_term ? NoWinner::VotesLate : NoWinner::NoAnswer);
            break;
        }
        case NodeEventKind::RefusesVote: answers(reason_of_refusal(world, event.reason.rule, event.peer, node)); break;
        case NodeEventKind::DisregardsCandidate: // whatever the term of the request, of which it does not speak
            if (Election* asked = newest_of(event.peer))
                asked->not_counted[place_of(NoWinner::HearsLeader)].insert(node);
            break;
        default: break;
    }
}

namespace {

// Why this voter would have refused however often it had been asked; VotesLost: it need not have.
NoWinner reason_without_loss(const sim::World& world, const raft::Message& request, raft::NodeId voter) {
    const raft::Node& node = world.servers[voter].node;
    return more_up_to_date(node.log, world.servers[request.from].node.log) ? NoWinner::NewerLog : NoWinner::VotesLost;
}

} // namespace

void Course::lose(const raft::Message& message, sim::LostBy by, const sim::World& world) {
    if (const auto* request = std::get_if<raft::ClientRequest>(&message.body)) {
        clients_of_lost_.push_back(request->client);
    } else if (const auto* answer = std::get_if<raft::ClientReply>(&message.body)) {
        clients_of_lost_.push_back(answer->client);
    }
    const bool request = std::holds_alternative<raft::RequestVote>(message.body);
    const auto* reply = std::get_if<raft::RequestVoteReply>(&message.body);
    if (!request && (reply == nullptr || !reply->vote_granted)) return;
    const raft::NodeId candidate = request ? message.from : message.to;
    const raft::NodeId voter = request ? message.to : message.from;
    Election* election = find(candidate, message.term);
    if (election == nullptr) return;
    election->not_counted[place_of(NoWinner::VotesLate)].remove(voter);
    if (by != sim::LostBy::Chance) return;
    const NoWinner reason = request ? reason_without_loss(world, message, voter) : NoWinner::VotesLost;
    election->not_counted[place_of(reason)].insert(voter);
}

void Course::operator()(const sim::World& world, const sim::TraceEvent& event) {
    if (const auto* acted = std::get_if<sim::NodeActed>(&event.payload)) return take(event.node, acted->event, world);
    const auto* way = std::get_if<sim::MessageEvent>(&event.payload);
    const bool lost = way != nullptr && way->kind == sim::MessageEvent::Kind::Lost;
    if (lost) lose(way->in_flight.message, way->lost_by, world);
}

Elections Course::all() const {
    Elections all;
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        const Elections its = of(node);
        all.all += its.all;
        all.won += its.won;
        all.winners += its.won > 0 ? 1 : 0;
        all.only_asked += its.only_asked;
        for (std::size_t reason = 0; reason < all.without.size(); ++reason)
            all.without[reason] += its.without[reason];
    }
    return all;
}

Elections Course::of(raft::NodeId candidate) const {
    Elections its{.only_asked = only_asked_[candidate]};
    for (const Election& one : elections_) {
        if (one.candidate != candidate) continue;
        its.open = !one.ended;
        if (its.open) continue;
        ++its.all;
        if (one.won) {
            ++its.won;
        } else {
            ++its.without[place_of(reason_of(one, one.configuration))];
        }
    }
    return its;
}

Elections Course::between(raft::NodeId candidate, raft::NodeId voter) const {
    Elections its{.only_asked = only_asked_[candidate]};
    for (const Election& one : elections_) {
        if (one.candidate != candidate) continue;
        its.open = !one.ended;
        if (its.open) continue;
        ++its.all;
        if (one.counted.contains(voter)) {
            ++its.won;
        } else {
            const bool asked = one.configuration.contains(voter);
            ++its.without[place_of(asked ? reason_of(one, {{voter}, {}}) : NoWinner::NotAsked)];
        }
    }
    return its;
}

int Course::lost_messages(raft::ClientId client) const {
    return static_cast<int>(std::ranges::count(clients_of_lost_, client));
}

} // namespace why
