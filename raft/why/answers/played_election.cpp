#include "raft/why/answers/played_election.h"

#include <algorithm>
#include <array>
#include <utility>
#include <variant>

#include "raft/sim/world.h"
#include "raft/why/answers/coming_votes.h"
#include "raft/why/answers/missing_vote.h"
#include "raft/why/answers/needs_of_members.h"

namespace why {

namespace {

// Until when a node shows whether it stands by itself: its timer has run out, which takes long on a slow clock, or some
// leader has started it anew.
sim::Time until_it_shows(const sim::Server& server, const sim::World& world) {
    const sim::Time two_timeouts = world.now + 2 * world.config.timing.election.max;
    const bool waits = server.up && !server.paused && server.timer == raft::Timer::Election;
    if (!waits || server.timer_due == sim::kNever) return two_timeouts;
    const sim::Time asking = sim::from_node_time(server, world.config.timing.election.max); // it may ask first
    return std::max(two_timeouts, server.timer_due + asking);
}

// Who refuses whom in Pre-Vote: by now, and as a listener of the run.
struct PreVoteRefusals {
    std::array<raft::NodeSet, raft::kMaxNodes> of{};

    explicit PreVoteRefusals(const sim::World& world) {
        for (const sim::Server& server : world.servers)
            of[server.node.id] = server.node.pre_votes.refused;
    }
    void operator()(const sim::World&, const sim::TraceEvent& event) {
        const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
        const bool refused = acted != nullptr && acted->event.kind == raft::NodeEventKind::CountsPreVoteRefusal;
        if (refused) of[event.node].insert(acted->event.peer);
    }
};

// Plays the election of this candidate until it is decided.
PlayedElection finish(PlayedElection played, raft::NodeId node) {
    const sim::Server& server = played.world.servers[node];
    const raft::Term term = server.node.current_term;
    played.candidate = server.node;
    played.votes = server.node.votes_granted;
    // The votes come from the messages: a node forgets them when it becomes the leader.
    const auto count = [&](const sim::World&, const sim::TraceEvent& event) {
        // It may hear of a later term at the same moment, and step down.
        const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
        const bool wins = acted != nullptr && acted->event.kind == raft::NodeEventKind::BecomesLeader;
        if (wins && event.node == node) played.won = true;
        const auto* way = std::get_if<sim::MessageEvent>(&event.payload);
        if (way == nullptr || way->kind != sim::MessageEvent::Kind::Delivered) return;
        const raft::Message& message = way->in_flight.message;
        const auto* reply = std::get_if<raft::RequestVoteReply>(&message.body);
        if (reply == nullptr || message.to != node || !answers_election(*reply, message.term, term)) return;
        if (reply->vote_granted) {
            played.votes.insert(message.from);
        } else {
            played.refusals.push_back({message.from, reply->refused_by});
        }
    };
    // With a rule switched off, a leader's heartbeats can put off its timer for ever while it remains a candidate.
    const sim::Time until = until_it_shows(server, played.world);
    while (server.node.role == raft::Role::Candidate) {
        const sim::Time next = sim::next_due(played.world);
        if (next == sim::kNever || next >= std::min(until, server.timer_due)) break;
        sim::advance(played.world, next, count);
        if (server.node.role == raft::Role::Candidate && server.node.current_term != term) { // it was told to stand
            played.refusals.clear();
            return finish(std::move(played), node);
        }
        if (server.node.votes_granted.contains(node)) played.votes.insert(node); // since it is on its disk
    }
    played.won = played.won || server.node.role == raft::Role::Leader;
    if (played.won) played.votes.insert(node);
    return played;
}

// Plays on until a node that first asks who would vote for it stands, or has waited in vain. Returns whether it stands.
bool stands_after_asking(PlayedElection& played, raft::NodeId node) {
    const sim::Server& server = played.world.servers[node];
    played.votes.insert(node);
    played.candidate = server.node; // as it asks
    bool asks = true;
    const auto look = [&](const sim::World&, const sim::TraceEvent& event) {
        const auto* way = std::get_if<sim::MessageEvent>(&event.payload);
        if (way == nullptr || way->kind != sim::MessageEvent::Kind::Delivered) return;
        const raft::Message& message = way->in_flight.message;
        const auto* reply = std::get_if<raft::RequestPreVoteReply>(&message.body);
        if (reply == nullptr || message.to != node || reply->request_term != played.candidate.current_term) return;
        if (!reply->vote_granted) {
            played.refusals.push_back({message.from, reply->refused_by});
        } else if (asks) {
            played.votes.insert(message.from);
        } else {
            played.late.insert(message.from);
        }
    };
    const sim::Time until = server.timer_due; // a leader's heartbeats would put it off again and again
    while (server.node.role == raft::Role::Follower) {
        const sim::Time next = sim::next_due(played.world);
        // When its timer runs out it asks again, which is another question.
        if (next == sim::kNever || next >= std::min(until, server.timer_due)) break;
        asks = asks && is_pre_candidate(server.node); // not any more when it hears a leader
        sim::advance(played.world, next, look);
    }
    return server.node.role != raft::Role::Follower;
}

} // namespace

std::optional<PlayedElection> play_election(const sim::World& world, raft::NodeId node) {
    if (world.config.options.disabled_rules.contains(raft::Rule::StartElectionOnTimeout)) return std::nullopt;
    PlayedElection played{.world = world, .candidate = {}, .votes = {}, .refusals = {}};
    sim::apply(played.world, sim::FireTimer{node});
    if (is_pre_candidate(played.world.servers[node].node)) {
        if (!stands_after_asking(played, node)) return played;
        played.refusals.clear();
    }
    return finish(std::move(played), node);
}

PlayedElection play_on(const sim::World& world, raft::NodeId candidate) {
    return finish({.world = world, .candidate = {}, .votes = {}, .refusals = {}}, candidate);
}

std::optional<FirstCandidate> first_to_stand(const sim::World& world) {
    sim::World played = world;
    sim::Time until = world.now;
    for (const sim::Server& server : world.servers)
        until = std::max(until, until_it_shows(server, world));
    const auto stands = [&](const sim::Server& server) {
        const bool followed = world.servers[server.node.id].node.role == raft::Role::Follower;
        return followed && server.up && server.node.role != raft::Role::Follower &&
               !left_unaware(played, server.node.id);
    };
    PreVoteRefusals refusals(world);
    while (true) {
        const sim::Time next = sim::next_due(played);
        if (next == sim::kNever || next > until) return std::nullopt;
        sim::advance(played, next, sim::Listener(refusals));
        const auto first = std::ranges::find_if(played.servers, stands);
        if (first == played.servers.end()) continue;
        return FirstCandidate{.node = first->node.id, .at = next, .refusers = refusals.of[first->node.id]};
    }
}

NextCandidacy next_candidacy(const sim::World& world, raft::NodeId node) {
    sim::World played = world;
    const sim::Server& server = played.servers[node];
    const sim::Time until = until_it_shows(server, world);
    bool asked = false; // with pre-votes it may ask in vain and remain a follower
    NextCandidacy next;
    raft::NodeId told_by = raft::kNobody;
    raft::NodeId heard = raft::kNobody; // whose message it got last
    bool votes = false;                 // … a request for its vote
    PreVoteRefusals refusals(world);
    const auto look = [&](const sim::World& then, const sim::TraceEvent& event) {
        refusals(then, event);
        asked = asked || (event.node == node && std::holds_alternative<sim::TimerFiredEvent>(event.payload));
        const auto* way = std::get_if<sim::MessageEvent>(&event.payload);
        if (way == nullptr || event.node != node || way->kind != sim::MessageEvent::Kind::Delivered) return;
        const raft::Message& message = way->in_flight.message;
        if (std::holds_alternative<raft::TimeoutNow>(message.body)) told_by = message.from;
        heard = message.from;
        votes = std::holds_alternative<raft::RequestVote>(message.body);
    };
    // A message on its way from a leader that is gone or cut off starts the timer once more, but keeps nobody from
    // standing.
    const auto leads = [&](raft::NodeId other) {
        const sim::Server& leader = played.servers[other];
        return leader.up && !leader.paused && leader.node.role == raft::Role::Leader &&
               hindrance_of_link(played, other, node) == Hindrance::None;
    };
    sim::Time armed = server.timer_armed;
    while (server.node.role == raft::Role::Follower) {
        const sim::Time then = sim::next_due(played);
        if (then == sim::kNever || then > until) {
            if (asked) next = {.at = std::nullopt, .overtaken_by = next.overtaken_by};
            next.refusers = refusals.of[node];
            return next;
        }
        const bool asks = is_pre_candidate(server.node);
        const raft::Term term = server.node.current_term;
        sim::advance(played, then, look);
        if (asks && server.node.current_term > term && server.node.voted_for != node &&
            next.overtaken_by == raft::kNobody) {
            next.overtaken_by = server.node.voted_for;
        }
        if (next.leader != raft::kNobody && !leads(next.leader)) next.leader = raft::kNobody;
        const bool is_first = next.leader == raft::kNobody && next.votes_for == raft::kNobody;
        if (std::exchange(armed, server.timer_armed) == server.timer_armed || !is_first) continue;
        if (votes) {
            next.votes_for = heard;
        } else if (heard < played.node_count() && leads(heard)) {
            next.leader = heard;
        }
    }
    const bool told = server.recent.transfer_term == server.node.current_term;
    return {.at = played.now, .told_by = told ? told_by : raft::kNobody, .refusers = refusals.of[node]};
}

std::optional<sim::RecentVoteRequest> played_request(const sim::World& world, const raft::Node& candidate,
                                                     raft::NodeId voter) {
    sim::World played = world;
    const auto request = coming_request(world, candidate, voter);
    if (!request) return std::nullopt;
    const sim::Timing& timing = world.config.timing;
    const sim::Time arrives = request->due == sim::kNever ? world.now : request->due;
    const sim::Time until = arrives + timing.latency.max + timing.disk + timing.election.max;
    // It may have taken no notice of an earlier copy.
    played.servers[voter].recent.vote_requests[candidate.id] = {};
    while (request_of(played, candidate, voter) == nullptr) {
        const sim::Time next = sim::next_due(played);
        if (next == sim::kNever || next > until) return std::nullopt;
        sim::advance(played, next);
    }
    return *request_of(played, candidate, voter);
}

} // namespace why
