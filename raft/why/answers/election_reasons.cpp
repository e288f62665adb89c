// Why there is no leader, why a node is not or still is one, and why a vote is missing.
#include <algorithm>
#include <functional>
#include <tuple>
#include <vector>

#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "raft/why/answers/lasting_obstacles.h"
#include "raft/why/answers/obstacles.h"
#include "raft/why/answers/reasons.h"
#include "raft/why/answers/trace_facts.h"
#include "raft/why/safety/past_terms.h"
#include "raft/why/safety/present_leader.h"
#include "raft/why/safety/voters.h"

namespace why::inline abi {

namespace {

// Ranks elections by how well they explain a delay. The fields are compared in order, and a future election ranks
// lowest.
struct ElectionDelayRank {
    bool has_started = false;
    bool is_won = false;
    raft::Term term = 0;
    int votes = 0;

    auto sort_key() const { return std::tuple(has_started, is_won, term, votes); }
    bool operator<(const ElectionDelayRank& other) const { return sort_key() < other.sort_key(); }
};

// Ranks elections by how far they get. The fields are compared in order.
struct ElectionProgressRank {
    bool ends_in_defeat = false;
    bool hears_majority = false;
    bool is_past_pre_vote = false;
    int votes = 0;
    int nodes_heard = 0;

    auto sort_key() const { return std::tuple(ends_in_defeat, hears_majority, is_past_pre_vote, votes, nodes_heard); }
    bool operator<(const ElectionProgressRank& other) const { return sort_key() < other.sort_key(); }
};

} // namespace

// --- One election ---

// Of several copies of the request, returns the one that got furthest.
const Exchange* Reasons::vote_request(const Election& election, NodeId voter) const {
    const std::string_view type = election.is_pre_vote ? "RequestPreVote" : "RequestVote";
    const auto progress = [](const Exchange& exchange) {
        return std::pair(exchange.reply.was_handled(), exchange.request.was_handled());
    };
    const std::vector<Exchange>& all = played_.exchanges();
    const Exchange* best = nullptr;
    auto exchange = std::ranges::lower_bound(all, election.started, {},
                                             [](const Exchange& other) { return other.request.created; });
    for (; exchange != all.end() && exchange->request.created <= election.ended; ++exchange) {
        if (exchange->from != election.candidate || exchange->to != voter || exchange->type != type) continue;
        if (exchange->term != election.term || (election.cause != 0 && exchange->cause != election.cause)) continue;
        if (best == nullptr || progress(*exchange) > progress(*best)) best = &*exchange;
    }
    return best;
}

// Returns the nodes whose replies reach the candidate, and the candidate itself.
raft::NodeSet Reasons::heard_in(const Election& election) const {
    raft::NodeSet heard = election.counted.union_with({election.candidate});
    for_each_node(all_members(election.configuration), [&](NodeId voter) {
        const Exchange* exchange = vote_request(election, voter);
        if (exchange != nullptr && exchange->reply.was_handled()) heard.insert(voter);
    });
    return heard;
}

// Chooses an election of the candidate, or of any running node if none is given. If the claim becomes true, the present
// or next election explains the delay. Otherwise the election that gets furthest shows the permanent obstacle.
const Election* Reasons::election_to_quote(std::optional<NodeId> candidate) const {
    std::vector<const Election*> relevant;
    for (const Election& election : played_.elections()) {
        if (!matters(election.started, election.ended)) continue;
        const bool has_wanted_candidate =
            candidate ? election.candidate == *candidate : is_running(server(election.candidate));
        if (has_wanted_candidate) relevant.push_back(&election);
    }
    if (relevant.empty()) return nullptr;

    const auto delay_rank = [&](const Election* election) {
        if (is_future(election->started)) return ElectionDelayRank{};
        return ElectionDelayRank{
            .has_started = true, .is_won = election->won, .term = election->term, .votes = election->counted.size()};
    };
    if (claim_becomes_true() || !played_.has_future())
        return *std::ranges::max_element(relevant, std::less<>(), delay_rank);

    const auto progress_rank = [&](const Election* election) {
        const raft::NodeSet heard = heard_in(*election);
        return ElectionProgressRank{.ends_in_defeat = election->ended != sim::kNever && !election->won,
                                    .hears_majority = election->configuration.quorum(heard).is_reached(),
                                    .is_past_pre_vote = !election->is_pre_vote,
                                    .votes = election->counted.size(),
                                    .nodes_heard = heard.size()};
    };
    return *std::ranges::max_element(relevant, std::less<>(), progress_rank);
}

// Says that a future election is one, because the statements that follow would otherwise read as facts.
void Reasons::add_start(const Election& election) {
    if (!is_future(election.started)) return;
    const raft::Node& node = server(election.candidate).node;
    const std::vector<Election>& all = played_.elections();
    const auto next = std::ranges::find_if(all, [&](const Election& other) {
        return other.candidate == node.id && !other.is_pre_vote && is_future(other.started);
    });
    // If the next election is for the next term, the node has adopted no other term in between.
    if (node.role == raft::Role::Follower && next != all.end() && next->term == node.current_term + 1 &&
        next->started <= election.started) {
        add({.kind = Kind::FollowerUntil, .node = node.id, .term = node.current_term, .time = next->started});
        if (&*next == &election) return;
    }
    add({.kind = election.is_pre_vote ? Kind::PreVoteStarts : Kind::ElectionStarts,
         .node = election.candidate,
         .term = election.term,
         .time = election.started});
}

// If there is no message to quote, the answer compares the terms, votes and logs of voter and candidate.
void Reasons::add_voter_facts(NodeId voter, NodeId candidate) {
    if (add_if_down(voter)) return;
    if (!sim::Capabilities(world_).knows_state(voter)) return add({.kind = Kind::NotReported, .nodes = {voter}});
    // A node that asks for pre-votes is still a follower. It asks about an election in its next term.
    const raft::Node& asking = server(candidate).node;
    sim::VoteRequest assumed{asking.current_term + 1, std::nullopt};
    if (sim::Capabilities(world_).knows_all_events())
        assumed.last_entry = sim::EntryId{asking.log.last_index(), asking.log.last_term()};
    const sim::VoteRequest request = vote_request_of(world_, candidate).value_or(assumed);
    std::optional<Statement> obstacle = obstacle_to_vote(world_, voter, candidate, request);
    if (!obstacle) {
        add_if_disconnected(candidate, voter);
        return;
    }
    // VotedForItself reports a refusal, but there has been none yet. VotedForOther only says who got the vote.
    if (obstacle->kind == Kind::VotedForItself) obstacle->kind = Kind::VotedForOther;
    add(*obstacle);
}

// Says why the candidate lacks this voter's vote.
void Reasons::add_voter(const Election& election, NodeId voter) {
    if (const auto refusal = refusal_of(world_, voter, election.candidate)) return add(*refusal);
    if (const auto answer = counted_answer(world_, voter, election.candidate)) return add(*answer);
    const std::size_t count_before = statements_.size();
    if (const Exchange* exchange = vote_request(election, voter)) {
        add_fate(*exchange);
        // A voter reports only its first reason to refuse, which may hide a permanent one.
        const auto& refusal = exchange->request.refusal;
        const bool may_hide_newer_log =
            refusal && refusal->rule != raft::Rule::VoteOnlyIfUpToDate && !claim_becomes_true();
        if (may_hide_newer_log) {
            const raft::Log& log = server(election.candidate).node.log;
            const sim::VoteRequest request{election.term, sim::EntryId{log.last_index(), log.last_term()}};
            const auto obstacle = obstacle_to_vote(world_, voter, election.candidate, request);
            if (obstacle && obstacle->kind == Kind::NewerLog) add(*obstacle);
        }
        omissions(voter, {raft::Rule::StepDownOnHigherTerm}, election.candidate);
    }
    const bool is_unexplained = statements_.size() == count_before;
    if (is_unexplained && !is_future(election.started)) add_voter_facts(voter, election.candidate);
}

// Returns whether the candidate waits at least `min_timeout` without success, while enough votes for a majority are
// in flight.
bool Reasons::ends_before_its_votes(const Election& election, sim::Time min_timeout) const {
    // A late pre-vote still counts in the next round.
    if (election.is_pre_vote || election.won || election.ended == sim::kNever) return false;
    if (election.ended - election.started < min_timeout) return false;
    raft::NodeSet possible = election.counted.union_with({election.candidate});
    for_each_node(all_members(election.configuration), [&](NodeId voter) {
        const Exchange* exchange = vote_request(election, voter);
        if (exchange == nullptr || exchange->request.is_lost() || exchange->request.is_unread()) return;
        if (!exchange->reply.is_lost() && exchange->reply.ended >= election.ended) possible.insert(voter);
    });
    return election.configuration.quorum(possible).is_reached();
}

// The timing is blamed only if it has cost an election since the last leader was elected, or will cost one. The
// election may be that of another candidate with the same timing.
bool Reasons::add_if_too_slow(NodeId candidate) {
    const std::optional<Statement> slow = slow_votes(world_, candidate);
    if (!slow) return false;
    sim::Time last_elected = 0;
    for (const Leadership& leadership : played_.leaderships()) {
        if (!is_future(leadership.started)) last_elected = std::max(last_elected, leadership.started);
    }
    const bool costs_election = std::ranges::any_of(played_.elections(), [&](const Election& election) {
        const bool has_this_timing = slow->node == raft::kNobody || election.candidate == candidate;
        return has_this_timing && election.started >= last_elected &&
               election.ended <= played_.reached().value_or(sim::kNever) &&
               ends_before_its_votes(election, slow->timeout.min);
    });
    if (costs_election) add(*slow);
    return costs_election;
}

// The vote is split if nobody wins the election's term, and the votes for others would have made a majority.
void Reasons::add_if_split(const Election& election) {
    if (election.is_pre_vote || election.ended == sim::kNever) return;
    if (!world_.config.options.is_correct_raft()) return; // the other votes may be of other terms
    raft::NodeSet voters = election.counted;
    raft::NodeSet have_voted = votes_cast_for(world_, election.candidate, election.term);
    for_each_node(all_members(election.configuration), [&](NodeId voter) {
        const Exchange* exchange = vote_request(election, voter);
        if (exchange == nullptr || !exchange->request.refusal) return;
        const auto vote = value_of(*exchange->request.refusal, raft::Fact::VotedFor);
        if (!vote) return;
        voters.insert(voter);
        have_voted = have_voted.union_with(votes_cast_for(world_, static_cast<NodeId>(*vote), election.term));
    });
    // The record has only the recent past.
    const auto& leaderships = played_.leaderships();
    const bool may_have_leader =
        std::ranges::find(leaderships, election.term, &Leadership::term) != leaderships.end() ||
        may_have_been_won(world_, election.term, election.configuration);
    if (may_have_leader || !election.configuration.quorum(voters).is_reached()) return;
    const bool is_forecast = is_future(election.started) || !voters.without(have_voted).empty();
    add({.kind = Kind::SplitVote, .term = election.term, .time = is_forecast ? election.ended : 0});
}

// Adds the election's count of votes, and the reason for each missing vote.
void Reasons::add_election(const Election& election) {
    const bool is_too_slow = add_if_too_slow(election.candidate);
    add_start(election);
    if (election.won && is_future(election.started)) return;
    const raft::Node& candidate = server(election.candidate).node;
    const bool is_final = played_.has_future() && !election.won;
    raft::NodeSet counted = election.is_pre_vote ? candidate.pre_votes.granted : votes_for(world_, candidate);
    if (is_final) counted = election.counted;
    if (is_final && !is_too_slow) add_if_split(election);
    add_tally({.kind = election.is_pre_vote ? Kind::PreVotes : Kind::Votes,
               .node = election.candidate,
               .nodes = counted,
               .term = election.term,
               .is_final = is_final},
              election.configuration);
    for_each_node(all_members(election.configuration).without(counted), [&](NodeId voter) {
        if (voter == election.candidate) {
            if (candidate.options.slow_disk) add({.kind = Kind::OwnDisk, .node = voter});
            return;
        }
        const Exchange* exchange = vote_request(election, voter);
        const bool brings_no_vote =
            exchange != nullptr && (exchange->request.has_failed() || exchange->reply.is_lost());
        if (!election.won) return add_voter(election, voter);
        if (exchange != nullptr && !brings_no_vote) add_progress(*exchange);
    });
}

// --- Questions ---

// Distinguishes a cluster without a connected majority from one whose connected nodes are refused.
void Reasons::add_who_is_heard() {
    raft::NodeSet candidates;
    raft::NodeSet heard_by_majority;
    for (const Election& election : played_.elections()) {
        if (!matters(election.started, election.ended)) continue;
        candidates.insert(election.candidate);
        if (election.configuration.quorum(heard_in(election)).is_reached())
            heard_by_majority.insert(election.candidate);
    }
    if (candidates.size() < 2 || heard_by_majority.size() > 1) return;
    if (heard_by_majority.empty()) return add({.kind = Kind::NobodyHeard});
    for_each_node(heard_by_majority, [&](NodeId node) { add({.kind = Kind::OnlyOneHeard, .node = node}); });
}

void Reasons::no_leader() {
    const Election* election = election_to_quote(std::nullopt);
    // If the run cannot be played on, an election in progress may well succeed, so no flaw is blamed then.
    if (played_.has_future() || election == nullptr) {
        for (NodeId node = 0; node < world_.node_count(); ++node)
            omissions(node, {raft::Rule::StartElectionOnTimeout});
    }
    if (election != nullptr && !is_future(election->started) && (claim_becomes_true() || !played_.has_future()))
        return add_election(*election);

    // Says what became of the last leader: the one with the highest term among those elected so far.
    const auto last = std::ranges::max_element(played_.leaderships(), {}, [&](const Leadership& leadership) {
        return is_future(leadership.started) ? 0 : leadership.term;
    });
    const bool had_leader = last != played_.leaderships().end() && !is_future(last->started);
    // The statement names the term, so it is left out if a trace reports none.
    const auto add_stopped = [&](NodeId leader, raft::Term term) {
        if (term != 0) add({.kind = Kind::LeaderStopped, .node = leader, .term = term});
    };
    if (had_leader && !server(last->leader).up) {
        add_stopped(last->leader, last->term);
    } else if (had_leader && server(last->leader).paused && is_future(last->ended)) {
        add({.kind = Kind::LeaderPaused, .node = last->leader, .term = last->term});
    } else if (const auto silent = silent_leader(world_)) {
        add_stopped(*silent, server(*silent).node.current_term);
    }
    if (election != nullptr) {
        const bool elects_leader_later =
            !played_.leaderships().empty() && is_future(played_.leaderships().back().started);
        if (!elects_leader_later) add_who_is_heard();
        return add_election(*election);
    }
    const raft::NodeSet unseen = unseen_members(world_);
    add({.kind = unseen.empty() ? Kind::NoCandidate : Kind::NoKnownCandidate});
    for (const sim::Server& other : world_.servers) {
        // A candidate of a trace may be unseen, or may have become a follower again after a majority refused it.
        for_each_node(raft::NodeSet::first(world_.node_count()), [&](NodeId candidate) {
            const auto refusal = other.up ? refusal_of(world_, other.node.id, candidate) : std::nullopt;
            if (refusal) add(*refusal);
        });
        // A vote shows a candidate that reports nothing, unless that node is already known to have won.
        const NodeId vote = other.node.voted_for;
        if (other.up && vote != raft::kNobody && unseen.contains(vote) &&
            server(vote).node.current_term < other.node.current_term)
            add({.kind = Kind::VotedForOther, .nodes = {other.node.id}, .peer = vote, .term = other.node.current_term});
        if (!add_if_down(other.node.id) && sim::Capabilities(world_).knows_state(other.node.id) &&
            !can_start_election(world_, other.node.id))
            add({.kind = Kind::NoTimer, .nodes = {other.node.id}});
    }
}

// Says why the node starts no election.
void Reasons::add_timer(NodeId node) {
    if (!can_start_election(world_, node)) return add({.kind = Kind::NoTimer, .nodes = {node}});
    NodeId sender = 0; // the node whose messages reset the timer most often
    for (NodeId other = 0; other < world_.node_count(); ++other) {
        if (played_.timer_resets(node, other) > played_.timer_resets(node, sender)) sender = other;
    }
    const bool is_reset_repeatedly = played_.timer_resets(node, sender) > 1;
    const Leadership* leadership = leadership_to_quote([&](const Leadership& other) { return other.leader == sender; });
    if (is_reset_repeatedly && leadership != nullptr) add_if_elected_later(*leadership);
    omissions(node, {raft::Rule::StartElectionOnTimeout}, sender);
    if (is_reset_repeatedly) {
        add({.kind = Kind::TimerReset, .node = node, .peer = sender});
    } else {
        add({.kind = Kind::NotCandidate, .node = node});
    }
}

void Reasons::not_leader(NodeId node) {
    if (add_if_down(node)) return;
    const auto leader = present_leader(world_);
    if (leader && !replicates_to(server(*leader).node, node) && can_start_election(world_, node))
        add({.kind = Kind::NotMember, .node = *leader, .nodes = {node}});
    const Leadership* transferor = leadership_to_quote([&](const Leadership& leadership) {
        return !is_future(leadership.started) && server(leadership.leader).node.transfer.transferee == node;
    });
    if (transferor != nullptr) {
        add({.kind = Kind::Transferring, .node = transferor->leader, .peer = node});
        const auto& all = played_.exchanges();
        const auto timeout_now = std::find_if(all.rbegin(), all.rend(), [&](const Exchange& exchange) {
            return exchange.type == "TimeoutNow" && exchange.to == node && exchange.term == transferor->term;
        });
        const raft::Index last = transferor->log.last_index();
        const auto carries_last_entry = [last](const Exchange& exchange) { return exchange.last_index >= last; };
        if (timeout_now != all.rend()) {
            add_fate(*timeout_now);
        } else {
            add_messages(*transferor, node, claim_becomes_true(), carries_last_entry);
        }
    }
    const Election* election = election_to_quote(node);
    if (election != nullptr) {
        add_election(*election);
    } else {
        add_timer(node);
        for (NodeId voter = 0; voter < world_.node_count(); ++voter) {
            if (const auto refusal = refusal_of(world_, voter, node)) add(*refusal);
        }
    }
}

// Quotes the candidate's next election if it is lost. The played run must be one in which its timer was fired.
void Reasons::lost_election(NodeId candidate) {
    for (const Election& election : played_.elections()) {
        if (election.candidate != candidate || election.started < world_.now) continue;
        if (election.won && election.is_pre_vote) continue;
        if (election.won) return;
        add({.kind = Kind::IfTimerFired, .node = candidate});
        return add_election(election);
    }
}

void Reasons::missing_votes(NodeId candidate) {
    const Election* election = election_to_quote(candidate);
    if (election == nullptr) return;
    const raft::NodeSet counted = election->counted.union_with(votes_for(world_, server(candidate).node));
    for_each_node(all_members(election->configuration).without(counted).without({candidate}),
                  [&](NodeId voter) { add_voter(*election, voter); });
}

void Reasons::no_vote(NodeId voter, NodeId candidate) {
    const raft::Node& node = server(candidate).node;
    if (!server(candidate).up) {
        add_if_down(candidate);
        return;
    }
    if (const auto refusal = refusal_of(world_, voter, candidate)) return add(*refusal);
    const auto present = std::ranges::find_if(played_.elections(), [&](const Election& election) {
        return election.candidate == candidate && !election.is_pre_vote && election.term == node.current_term;
    });
    const Election* election = present != played_.elections().end() ? &*present : nullptr;
    // The candidate has asked for votes, but the record has no such election to quote.
    if (election == nullptr && vote_request_of(world_, candidate)) return add_voter_facts(voter, candidate);
    if (election == nullptr) election = election_to_quote(candidate);
    if (election == nullptr) {
        if (!add_if_down(candidate)) add_timer(candidate);
        return;
    }
    add_start(*election);
    const Exchange* request = vote_request(*election, voter);
    if (request != nullptr && !request->request.has_failed() && is_future(request->request.ended))
        return add_progress(*request); // the vote is cast on arrival, whatever becomes of the reply
    if (election->configuration.contains(voter)) return add_voter(*election, voter);
    if (!node.configuration.contains(voter)) add({.kind = Kind::NotMember, .node = candidate, .nodes = {voter}});
}

void Reasons::still_leader(NodeId node) {
    const Leadership* present = leadership_to_quote([&](const Leadership& other) { return other.leader == node; });
    if (add_if_down(node) || present == nullptr) return;
    const Leadership& leadership = *present;

    if (const auto& end = leadership.stepped_down) {
        if (end->reason.rule == raft::Rule::CheckQuorum) {
            return add_tally({.kind = Kind::Followers, .node = node, .nodes = end->reason.counted, .is_final = true},
                             leadership.configuration);
        }
        if (end->kind != raft::NodeEventKind::AdoptsTerm) return;
        return add(
            {.kind = Kind::LearnsTerm, .node = node, .peer = end->peer, .term = end->term, .time = leadership.ended});
    }
    omissions(node, {raft::Rule::StepDownOnHigherTerm});
    raft::NodeSet in_later_term;
    for (const sim::Server& other : world_.servers) {
        if (other.node.current_term <= leadership.term) continue;
        in_later_term.insert(other.node.id);
        add({.kind = Kind::LaterTerm, .nodes = {other.node.id}, .term = other.node.current_term});
    }
    for_each_node(in_later_term, [&](NodeId other) {
        add_messages(leadership, other, /*succeeds=*/false, [](const Exchange&) { return true; });
    });
    if (!world_.config.options.extensions.contains(raft::Rule::CheckQuorum)) add({.kind = Kind::NoQuorumCheck});
}

} // namespace why::inline abi
