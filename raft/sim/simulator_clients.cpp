#include <algorithm>
#include <cassert>
#include <iterator>
#include <utility>

#include "raft/sim/simulator.h"

namespace sim::inline abi {
namespace {

// Clients do not know the spare servers.
int known_server_count(const World& world) {
    return world.node_count() - world.config.spare_servers;
}

// A client that does not know the leader picks a random node other than the one it tried last (§8).
NodeId random_other_node(const World& world, Client& client) {
    if (known_server_count(world) == 1) return 0;
    const Draw draw(world.config.seed, DrawPurpose::ClientTarget, DrawSubject::client(client.id), world.now,
                    client.target_draws.next(world.now, 0));
    // Draws among one node fewer, and then skips over the last target.
    const auto other = static_cast<NodeId>(draw.between(0, known_server_count(world) - 2));
    return other < client.target ? other : static_cast<NodeId>(other + 1);
}

// A retry goes to the same node only if the user addressed the request to that node.
NodeId next_target(const World& world, Client& client) {
    return client.pinned_node ? *client.pinned_node : random_other_node(world, client);
}

} // namespace

Time reply_timeout(const Timing& timing) {
    return std::max(kAnswerTimeout, 4 * timing.latency.max + 2 * timing.heartbeat);
}

// Creates the client if necessary. A new client starts out idle.
[[gnu::noinline]] Client& Simulator::client_for(raft::ClientId id) {
    // Ids are usually consecutive from 1, so try direct indexing first.
    if (id - 1 < world_.clients.size() && world_.clients[id - 1].id == id) return world_.clients[id - 1];
    auto it = std::ranges::lower_bound(world_.clients, id, {}, &Client::id);
    if (it == world_.clients.end() || it->id != id) {
        it = world_.clients.insert(it, Client{});
        it->id = id;
        it->state = Client::State::Done;
    }
    return *it;
}

void Simulator::submit(const Request& request) {
    Client& client = client_for(request.client);
    if (client.state == Client::State::Waiting) {
        client.queued.push_back(request);
        if (!request.waits) give_up(client, raft::kNobody);
    } else {
        start_request(client, request);
    }
}

void Simulator::set_load(const Load& load) {
    Client& client = client_for(load.client);
    client.load = {};
    if (load.per_second > 0) {
        client.load = {.per_second = load.per_second,
                       .to = load.to,
                       .command = load.command,
                       .since = world_.now,
                       .frozen_since = world_.config.time_mode == TimeMode::Manual ? world_.now : kNever,
                       .cause = cause_};
    }
    if (client.state == Client::State::Waiting) return;
    wait_until(client, kNever);
    start_next_request(client);
}

void Simulator::start_load_request(Client& client) {
    ++client.load.started;
    start_request(client, {client.id, client.load.to, client.load.command}, /*from_load=*/true);
}

// The user's requests take priority over those of the load.
void Simulator::start_next_request(Client& client) {
    if (!client.queued.empty()) {
        const Request request = client.queued.front();
        client.queued.pop_front();
        return start_request(client, request);
    }
    if (!client.load.is_active()) return;
    client.retry_cause = client.load.cause;
    if (world_.config.time_mode == TimeMode::Manual) return;
    if (client.load.next_due() <= world_.now) return start_load_request(client);
    wait_until(client, client.load.next_due());
}

void Simulator::start_request(Client& client, const Request& request, bool from_load) {
    if (client.request > 0) {
        // The previous request goes to the front of the recent ones, and the oldest drops out.
        auto& past = client.recent.past;
        std::ranges::move_backward(past.begin(), std::prev(past.end()), past.end());
        past.front() = {.request = client.request,
                        .command = client.command,
                        .state = client.state,
                        .result = client.result,
                        .since = client.since,
                        .ended = client.ended};
    }
    client.recent.from_load = from_load;
    client.command = request.command;
    client.retries = request.retries;
    client.state = Client::State::Waiting;
    client.since = world_.now;
    client.ended = 0;
    client.attempts = 1;
    client.unrefused_attempts = 0;
    client.redirects = 0;
    client.result = 0;
    ++client.request;
    client.pinned_node = request.to;
    client.target = request.to ? *request.to : current_leader(world_).value_or(client.target);
    send_request(client, ClientEvent::Kind::Asks);
}

void Simulator::send_request(Client& client, ClientEvent::Kind kind) {
    ++client.unrefused_attempts;
    client.backing_off = false;
    const bool timed = world_.config.time_mode == TimeMode::Timed;
    wait_until(client, timed ? world_.now + reply_timeout(world_.config.timing) : kNever);
    cause_ = emit(raft::kNobody,
                  ClientEvent{.kind = kind,
                              .client = client.id,
                              .request = client.request,
                              .command = client.command,
                              .node = client.target,
                              .result = 0,
                              .from_load = client.recent.from_load},
                  cause_);
    client.retry_cause = cause_;
    send({.from = raft::kClientSide,
          .to = client.target,
          .term = 0,
          .body = raft::ClientRequest{client.id, client.request, client.command}});
}

void Simulator::wait_until(Client& client, Time due) {
    client.retry_at = due;
    client.frozen_retry = {};
    world_.retries.update(world_.clients, client);
}

// Called when the backoff has ended, the reply has timed out, or the next request of the load is due.
[[gnu::noinline]] void Simulator::on_retry_timer(raft::ClientId id) {
    Client& client = client_for(id);
    cause_ = client.retry_cause;
    if (client.state != Client::State::Waiting) return start_next_request(client);
    const bool timed_out = !client.backing_off;
    client.backing_off = false;
    if (timed_out) {
        if (client.attempts >= kMaxAttempts) return give_up(client, raft::kNobody);
        ++client.attempts;
        // A client that does not retry keeps waiting, and gives up after the same number of timeouts.
        if (!client.retries) return wait_until(client, world_.now + reply_timeout(world_.config.timing));
    }
    resend(client);
}

// A manual retry is not a timeout, so it does not count as an attempt.
void Simulator::retry_manually(raft::ClientId id) {
    Client& client = client_for(id);
    if (client.state == Client::State::Waiting) {
        resend(client);
    } else {
        start_load_request(client);
    }
}

void Simulator::resend(Client& client) {
    client.redirects = 0;
    client.target = next_target(world_, client);
    send_request(client, ClientEvent::Kind::Retries);
}

[[gnu::noinline]] void Simulator::handle_reply(const raft::Message& message, const raft::ClientReply& reply) {
    Client& client = client_for(reply.client);
    if (reply.request != client.request) return;
    const bool is_waiting = client.state == Client::State::Waiting;
    // Ignore a late refusal from a previous target: another node may hold the request by now.
    const bool is_current = is_waiting && message.from == client.target;
    switch (reply.outcome) {
        case raft::Outcome::Done:
            // A late success still counts if the client gave up without knowing the outcome.
            if (!is_waiting && client.state != Client::State::Unknown) return;
            client.result = reply.result;
            return finish_request(client, ClientEvent::Kind::Done, message.from);
        // The replying node no longer has the entry, but a copy may survive elsewhere.
        case raft::Outcome::Lost:
            if (is_current && (client.pinned_node || !client.retries)) return give_up(client, message.from);
            if (is_current) follow_redirect(client, reply);
            return;
        case raft::Outcome::TransfersLeadership:
        case raft::Outcome::NotLeader:
            if (is_waiting) --client.unrefused_attempts;
            if (is_current) follow_redirect(client, reply);
    }
}

void Simulator::follow_redirect(Client& client, const raft::ClientReply& reply) {
    const NodeId from = client.target;
    // Two nodes with stale state may redirect a client back and forth, so it backs off after a full round.
    const bool may_redirect = client.redirects < known_server_count(world_);
    ++client.redirects;
    if (may_redirect && reply.leader != raft::kNobody) {
        client.target = reply.leader;
        return send_request(client, ClientEvent::Kind::Redirected);
    }
    if (world_.config.time_mode == TimeMode::Timed) {
        client.backing_off = true;
        wait_until(client, world_.now + kNoLeaderBackoff);
        client.retry_cause = cause_;
    } else if (may_redirect && !client.pinned_node) { // manual mode cannot back off, because time is frozen
        client.target = next_target(world_, client);
        send_request(client, ClientEvent::Kind::Retries);
    } else {
        give_up(client, from);
    }
}

// The request has certainly failed only if every attempt was refused; otherwise it may still take effect.
// Client messages are never duplicated, so if every attempt was refused, none is still in flight.
void Simulator::give_up(Client& client, NodeId responder) {
    finish_request(client, client.unrefused_attempts == 0 ? ClientEvent::Kind::Failed : ClientEvent::Kind::Unknown,
                   responder);
}

void Simulator::finish_request(Client& client, ClientEvent::Kind kind, NodeId responder) {
    client.state = state_after(kind);
    client.ended = world_.now;
    wait_until(client, kNever);
    cause_ = emit(raft::kNobody,
                  ClientEvent{.kind = kind,
                              .client = client.id,
                              .request = client.request,
                              .command = client.command,
                              .node = responder,
                              .result = client.result,
                              .from_load = client.recent.from_load},
                  cause_);
    start_next_request(client);
}

} // namespace sim::inline abi
