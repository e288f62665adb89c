// The parts that all answers share: facts about nodes and links, tallies, and the fates of messages.
#include "raft/why/answers/reasons.h"

#include <algorithm>

#include "raft/why/answers/obstacles.h"
#include "raft/why/safety/voters.h"

namespace why::inline abi {
namespace {

using Kind = Statement::Kind;

Statement statement_about(const Exchange& exchange, Kind kind) {
    return {.kind = kind,
            .node = exchange.from,
            .nodes = {exchange.to},
            .client = exchange.client,
            .message = exchange.type};
}

Kind request_loss(sim::LostBy by) {
    if (by == sim::LostBy::Stopped) return Kind::ReceiverStopped;
    if (by == sim::LostBy::Cut) return Kind::RequestCut;
    if (by == sim::LostBy::User) return Kind::RequestDropped;
    return Kind::RequestLost;
}

Kind reply_loss(sim::LostBy by) {
    if (by == sim::LostBy::Cut) return Kind::ReplyCut;
    if (by == sim::LostBy::User) return Kind::ReplyDropped;
    return Kind::ReplyLost;
}

// Returns whether the node has yet to reach the term, or cast the vote, that is its reason to refuse.
bool rests_on_later_state(const raft::Judgement& refusal, const raft::Node& node) {
    const auto term = value_of(refusal, raft::Fact::CurrentTerm);
    if (!term) return false;
    if (const auto vote = value_of(refusal, raft::Fact::VotedFor))
        return node.current_term != *term || node.voted_for != *vote;
    const bool is_about_term =
        refusal.rule == raft::Rule::VoteOnlyInCurrentTerm || refusal.rule == raft::Rule::AppendOnlyFromCurrentTerm;
    return is_about_term && node.current_term != *term;
}

} // namespace

// --- Facts ---

bool Reasons::add_if_down(NodeId node) {
    if (node == raft::kClientSide || is_running(server(node))) return false;
    const bool is_stated = std::ranges::any_of(statements_, [&](const Statement& statement) {
        return statement.node == node &&
               (statement.kind == Kind::LeaderStopped || statement.kind == Kind::LeaderPaused);
    });
    if (!is_stated) add({.kind = server(node).up ? Kind::Paused : Kind::Stopped, .nodes = {node}});
    return true;
}

bool Reasons::add_if_disconnected(NodeId node, NodeId other) {
    if (are_linked(world_, node, other)) return false;
    add({.kind = Kind::Disconnected, .node = node, .nodes = {other}});
    return true;
}

void Reasons::omissions(NodeId node, raft::RuleSet rules, NodeId sender) {
    if (claim_becomes_true() || !server(node).up) return;
    for (const Omission& omission : played_.omissions()) {
        const bool is_about_other =
            sender != raft::kNobody && omission.sender != raft::kNobody && omission.sender != sender;
        if (omission.node != node || !rules.contains(omission.rule) || is_about_other) continue;
        if (omission.mistake) {
            add({.kind = Kind::MakesMistake, .nodes = {node}, .mistake = omission.mistake});
        } else {
            add({.kind = Kind::RuleDisabled, .nodes = {node}, .judgement = {.rule = omission.rule}});
        }
    }
}

// A tally that has reached its majority explains nothing, and is left out. The exception is Kind::Stores, which says
// where an entry is stored. It is left out only if no member stores the entry.
void Reasons::add_tally(Statement tally, const raft::Configuration& configuration) {
    if (set_quorum(tally, configuration, world_.config.options) && tally.kind != Kind::Stores) return;
    tally.nodes = tally.nodes.intersection_with(tally.members);
    if (tally.kind != Kind::Stores || !tally.nodes.empty()) add(tally);
}

// --- What becomes of a request and its reply ---

// A refusal and the loss of its reply are both quoted, because the sender then does not learn of the refusal.
void Reasons::add_failure(const Exchange& exchange) {
    const Leg& request = exchange.request;
    const Leg& reply = exchange.reply;
    if (request.is_unread() || request.lost_by == sim::LostBy::Stopped) {
        const bool was_never_sent = request.sent == sim::kNever;
        if (add_if_down(exchange.to) || was_never_sent || !request.is_lost()) return;
    }
    if (request.is_lost()) return add(statement_about(exchange, request_loss(request.lost_by)));
    if (request.refusal) {
        Statement refused = statement_about(exchange, Kind::Refused);
        refused.judgement = *request.refusal;
        if (value_of(refused.judgement, raft::Fact::VotedFor) == exchange.to) refused.kind = Kind::VotedForItself;
        refused.mistake = request.mistake;
        if (refused.mistake) refused.kind = Kind::RefusedByMistake;
        if (is_future(request.ended) && rests_on_later_state(refused.judgement, server(exchange.to).node))
            refused.time = request.ended;
        add(refused);
    }
    const bool requester_was_stopped = reply.lost_by == sim::LostBy::Stopped && reply.sent != sim::kNever;
    if (reply.is_unread() || requester_was_stopped) {
        add_if_down(exchange.from);
    } else if (reply.lost_by == sim::LostBy::Stopped) { // the replying node crashed before it could send
        add(statement_about(exchange, Kind::ReplyUndone));
    } else if (reply.is_lost()) {
        add(statement_about(exchange, reply_loss(reply.lost_by)));
    } else if (reply.refusal && !request.refusal) {
        add(statement_about(exchange, Kind::ReplyIgnored));
    }
}

// Says where the exchange is at the time of the question.
void Reasons::add_progress(const Exchange& exchange) {
    const Leg& request = exchange.request;
    const Leg& reply = exchange.reply;
    if (is_future(request.created)) {
        Statement later = statement_about(exchange, Kind::RequestLater);
        later.time = request.sent;
        if (request.sent != sim::kNever) add(later);
    } else if (is_future(request.ended)) {
        if (is_future(request.sent) && add_if_down(exchange.from)) return;
        add(statement_about(exchange, is_future(request.sent) ? Kind::RequestHeld : Kind::RequestInFlight));
    } else if (!is_future(reply.created) && is_future(reply.ended)) {
        if (is_future(reply.sent) && add_if_down(exchange.to)) return;
        add(statement_about(exchange, is_future(reply.sent) ? Kind::ReplyHeld : Kind::ReplyInFlight));
    }
}

void Reasons::add_fate(const Exchange& exchange) {
    if (exchange.has_failed()) {
        add_failure(exchange);
    } else {
        add_progress(exchange);
    }
}

// A leader repeats its messages. If they succeed, the next one explains the delay. Otherwise the last one that fails
// shows the permanent obstacle.
void Reasons::add_messages(const Leadership& leadership, NodeId follower, bool succeeds,
                           const IsRelevant& is_relevant) {
    if (!succeeds) {
        omissions(leadership.leader, {raft::Rule::HeartbeatWhenDue, raft::Rule::BackUpOnMismatch}, follower);
        omissions(follower, {raft::Rule::AppendMissing, raft::Rule::StepDownOnHigherTerm}, leadership.leader);
    }
    const Exchange* next = nullptr;
    const Exchange* last_failure = nullptr;
    bool sends_more = false;
    for (const Exchange& exchange : played_.exchanges()) {
        const bool is_leader_to_follower = exchange.from == leadership.leader && exchange.to == follower;
        sends_more = sends_more || (is_leader_to_follower && is_future(exchange.request.sent));
        if (!is_leader_to_follower || !exchange.replicates || exchange.term != leadership.term) continue;
        const bool is_unfinished = is_future(exchange.ended());
        if (next == nullptr && is_unfinished && (exchange.request.has_failed() || is_relevant(exchange)))
            next = &exchange;
        if (exchange.has_failed() && (is_unfinished || is_relevant(exchange))) last_failure = &exchange;
    }
    if (next != nullptr && (succeeds || !played_.has_future())) {
        // While the request is still on its way, say where it is, even if its reply fails later.
        const bool will_arrive_later = succeeds && !next->request.has_failed() && is_future(next->request.ended);
        if (will_arrive_later) return add_progress(*next);
        return add_fate(*next);
    }
    if (last_failure != nullptr && !succeeds) {
        add_failure(*last_failure);
        const raft::Node& leader = server(leadership.leader).node;
        const raft::Index match = leader.match_index[follower];
        const auto& refusal = last_failure->request.refusal;
        // The follower may have lost an entry that it had acknowledged.
        const bool rejects_match = refusal && value_of(*refusal, raft::Fact::PrevIndex) == match;
        if (rejects_match && match > server(follower).node.log.last_index())
            add({.kind = Kind::StaleMatchIndex, .node = leader.id, .peer = follower, .index = match});
        return;
    }
    if (add_if_down(follower) || add_if_disconnected(leadership.leader, follower)) return;
    if (played_.has_future() && !claim_becomes_true() && !sends_more && leadership.ended == sim::kNever &&
        is_running(server(leadership.leader)))
        add({.kind = Kind::NothingSent, .node = leadership.leader, .nodes = {follower}});
}

void Reasons::not_arrived(sim::MessageId message) {
    const sim::InFlight& in_flight = *world_.network.find(message);
    const raft::Message& content = in_flight.message;
    if (content.to != raft::kClientSide && !server(content.to).up) add_if_down(content.to);
    // The network decides about a loss when it takes the message.
    const bool is_lost = in_flight.lost;
    const Kind loss = in_flight.cut ? Kind::RequestCut : Kind::RequestLost;
    // A statement describes a reply by its request, so sender and receiver change places.
    if (content.to == raft::kClientSide) {
        return add({.kind = is_lost ? Kind::ReplyLost : Kind::ReplyInFlight,
                    .node = content.to,
                    .nodes = {content.from},
                    .client = client_of(content),
                    .message = "ClientRequest"});
    }
    add({.kind = is_lost ? loss : Kind::RequestInFlight,
         .node = content.from,
         .nodes = {content.to},
         .client = client_of(content),
         .message = name_of(content.body)});
}

} // namespace why::inline abi
