// The reasons for what clients do, and for what nodes do with their requests.
#include <algorithm>
#include <cstddef>
#include <vector>

#include "raft/why/causes/outages.h"
#include "raft/why/causes/reasons.h"
#include "raft/why/variation.h"

namespace why::inline abi {
namespace {

using enum raft::NodeEventKind;
using ClientKind = sim::ClientEvent::Kind;

bool is_client_event(const PastEvent& event, raft::ClientId client, ClientKind kind) {
    return event.kind == PastEvent::Kind::Client && event.client == client &&
           static_cast<ClientKind>(event.subkind) == kind;
}

bool is_about(const PastEvent& node_event, std::uint64_t client, std::uint64_t request) {
    const raft::Entry entry = node_event.node_event().entry;
    return entry.client == client && entry.request == request;
}

// Returns the input that gave the client the request that it now sends for the first time, or that started its load. A
// client sends its requests in order, so this counts back to one that it sent immediately, when its queue was empty.
PastEvent request_origin(const Collector& c) {
    const raft::ClientId client = c.event.client;
    if (c.event.is(PastEvent::kFromLoad)) {
        return c.past.newest_input(c.event.number, [=](const history::Mark& mark) {
            const auto* load = std::get_if<sim::Load>(&mark.input);
            return load != nullptr && load->client == client;
        });
    }
    const auto is_request = [=](const PastEvent& e) {
        return e.is_input<sim::Request>() && std::get<sim::Request>(e.input()).client == client;
    };
    std::vector<PastEvent> requests; // newest first
    std::size_t sent = 0;            // how many of them were sent before this one
    const PastEvent first = c.past.newest(c.event.number, [&](const PastEvent& e) {
        if (is_request(e)) requests.push_back(e);
        if (!is_client_event(e, client, ClientKind::Asks) || e.is(PastEvent::kFromLoad)) return false;
        if (is_request(c.past.cause_of(e))) return true;
        ++sent;
        return false;
    });
    return first && sent < requests.size() ? requests[requests.size() - 1 - sent] : PastEvent();
}

// For a client that retries or gives up because no answer came in time, adds what prevented the answer.
void add_lack_of_answer(Collector& c, const PastEvent& asked) {
    const sim::ClientEvent original = c.event.client_event();
    const auto is_replayed = [&](const sim::TraceEvent& event, ClientKind kind) {
        const auto* other = std::get_if<sim::ClientEvent>(&event.payload);
        return other != nullptr && other->client == original.client && other->request == original.request &&
               other->kind == kind;
    };
    const auto may_delay_answer = [](const sim::Input& input) { // An election makes the leader step down.
        return is_fault_or_timing(input) || std::holds_alternative<sim::FireTimer>(input);
    };
    c.add_faults({.at = c.event.at,
                  .matches = [&](const sim::TraceEvent& e) { return is_replayed(e, original.kind); },
                  .may_be_cause = may_delay_answer,
                  .since = asked.at,
                  .preempts =
                      [&](const sim::TraceEvent& e) {
                          return is_replayed(e, ClientKind::Done) || is_replayed(e, ClientKind::Redirected);
                      }});
    // An earlier fault may have been enough as well, but this is what happened to the request and its reply.
    for (const history::RecordedEvent recorded : c.past.between(asked.number, c.event.number)) {
        const PastEvent event(recorded);
        if (event.client != original.client || !event.carries<raft::ClientRequest, raft::ClientReply>()) continue;
        if (event.is_lost_by(sim::LostBy::Chance)) c.add(event);
        if (!event.carries<raft::ClientRequest>()) continue;
        if (event.is_lost_by(sim::LostBy::Stopped)) c.add(last_stop(c.past, event.number, event.node));
        if (!event.is_sending()) continue;
        if (const PastEvent stop = lasting_stop(c.past, c.event.number, event.peer); stop.at <= event.due())
            c.add(stop);
    }
}

// Adds the end of an aborted leadership transfer, if the leader had refused this request because of the transfer.
void add_aborted_transfer(Collector& c) {
    if (!c.past.may_have_input<sim::TransferLeadership>(c.event.number)) return;
    const raft::NodeId leader = c.event.node;
    const raft::ClientId client = c.event.node_event().entry.client;
    const PastEvent refusal = c.past.newest(
        c.event.number,
        [=](const PastEvent& e) { return e.is_by(leader, RefusesRequest) && e.fact(raft::Fact::Client) == client; },
        [=](const PastEvent& e) { return e.is_by(leader, BecomesLeader); });
    const auto aborts = [=](const PastEvent& e) { return e.is_by(leader, AbortsTransfer); };
    if (refusal) c.add(c.past.oldest(refusal.number, c.event.number, aborts));
}

// Adds why the leader had no lease, with which it would have answered the read immediately: it has sent TimeoutNow in
// this term, or no majority answers it.
void add_end_of_lease(Collector& c) {
    if (!c.past.has_extension(raft::Rule::ReadByLease)) return;
    if (c.past.may_have_input<sim::TransferLeadership>(c.event.number)) {
        if (const PastEvent last = c.previous(SendsTimeoutNow, BecomesLeader); last.is(SendsTimeoutNow))
            return c.add(last, 0);
    }
    const sim::Time lease_start = c.event.at - c.past.election_timeouts_at(c.event.at).max; // or later
    c.add_faults(c.search(std::max(leadership_start(c), lease_start), is_fault_or_timing));
}

// Adds the event in which the leader queued the read or, for a lease read, the inputs without which its lease would
// have expired.
void add_read_causes(Collector& c) {
    if (c.event.rule == raft::Rule::ReadByLease) {
        // A fault may end a lease that a slow clock extends, so the two are searched for separately.
        c.add_inputs(c.search(leadership_start(c), sets_clock));
        return c.add_inputs(c.search(leadership_start(c), is_fault));
    }
    if (c.event.rule != raft::Rule::ReadIndex) return;
    const raft::Entry read = c.event.node_event().entry;
    const PastEvent queued = c.past.newest(
        c.event.number,
        [&](const PastEvent& e) { return e.is_by(c.event.node, QueuesRead) && is_about(e, read.client, read.request); },
        [&](const PastEvent& e) { return e.is_by(c.event.node) && e.term != c.event.term; });
    c.add(queued);
    if (queued) c.add_inputs(c.search(queued.at, is_repair));
}

// For a repeated request, adds the arrival of the entry that carries it. If no such entry is pending, adds the event
// that applied this request or a later one of the client.
void add_original_request(Collector& c) {
    if (c.event.last != 0) return add_arrival(c, c.event.node, c.event.last);
    const auto client = c.event.fact(raft::Fact::Client);
    const auto request = c.event.fact(raft::Fact::AppliedRequest);
    if (!client || !request) return;
    const PastEvent applied = c.past.newest(c.event.number, [&](const PastEvent& e) {
        return e.is_by(c.event.node, Applies) && is_about(e, *client, *request);
    });
    c.add(applied, applied.last);
}

// Adds why the node knows no leader, or an outdated one: the event that made it forget its last leader, and the inputs
// without which it would know another.
void add_lack_of_leader(Collector& c) {
    const PastEvent& event = c.event;
    InputSearch search = c.search(last_leader_contact(c.past, event.node, event.number).sent.at, is_fault);
    // It may have given the same answer before.
    if (const PastEvent request = c.past.cause_of(c.past.cause_of(event))) search.not_before = request.at;
    c.add_faults(search);
    if (event.peer == raft::kNobody) return c.add(loss_of_leader(c.past, event.node, event.number));
    search.since = 0; // Look for a repair that let it hear from this leader.
    search.may_be_cause = is_repair;
    c.add_inputs(search);
}

// For the answer to a stale read, adds the write that it missed, and the fault that kept the write from the node that
// answered. How the write was committed does not explain the read.
void add_missed_write(Collector& c) {
    const PastEvent& answer = c.event;
    if (!history::is_wrong_answer(answer, c.past.history().operations())) return;
    const sim::ClientEvent read = answer.client_event();
    if (read.command.op != raft::Op::Get) return;
    const PastEvent asked = c.past.newest(
        answer.number, [&](const PastEvent& e) { return is_client_event(e, read.client, ClientKind::Asks); });
    const PastEvent done = c.past.newest(asked.number, [](const PastEvent& e) {
        return is_client_event(e, e.client, ClientKind::Done) && e.client_event().command.op != raft::Op::Get;
    });
    if (!done || done.client_event().result == read.result) return;
    c.add(done, detail::kNotFollowed);
    const sim::ClientEvent write = done.client_event();
    const raft::NodeId writer = c.past.cause_of(done).peer;
    const raft::NodeId reader = c.past.cause_of(answer).peer;
    const auto applied_by = [&](raft::NodeId node) {
        return c.past.newest(answer.number, [&](const PastEvent& e) {
            return e.is_by(node, Applies) && is_about(e, write.client, write.request);
        });
    };
    c.add(applied_by(writer), detail::kNotFollowed);
    if (reader >= raft::kMaxNodes || reader == writer || applied_by(reader)) return;
    c.add(lasting_cut(c.past, done.number, writer, reader));
    c.add(lasting_stop(c.past, done.number, reader));
}

} // namespace

void add_request_reasons(Collector& c) {
    switch (static_cast<raft::NodeEventKind>(c.event.subkind)) {
        case AppendsRequest:
        case QueuesRead:
            add_aborted_transfer(c);
            if (c.event.is(QueuesRead) || c.event.node_event().entry.command.op == raft::Op::Get) add_end_of_lease(c);
            return;
        case AnswersRead: return add_read_causes(c);
        case RecognizesRetry: return add_original_request(c);
        case RedirectsClient: return add_lack_of_leader(c);
        default: return;
    }
}

void add_client_reasons(Collector& c) {
    const PastEvent& event = c.event;
    const PastEvent cause = c.past.cause_of(event);
    const bool is_by_user = cause.kind == PastEvent::Kind::Input;
    // The request had to wait, but the answer that it waited for is not a reason for it.
    if (is_client_event(event, event.client, ClientKind::Asks) && !is_by_user) return c.add(request_origin(c));
    c.add(cause);
    add_missed_write(c);
    if (cause.kind == PastEvent::Kind::Client) add_lack_of_answer(c, cause);
    if (!is_by_user) return;
    // The user may have made the client repeat its last request.
    const PastEvent attempt = c.past.newest(event.number, [&](const PastEvent& e) {
        return is_client_event(e, event.client, ClientKind::Asks) ||
               is_client_event(e, event.client, ClientKind::Retries);
    });
    if (attempt && attempt.client_event().request == event.client_event().request) c.add(attempt);
}

void add_reply_reasons(Collector& c, const PastEvent& trigger) {
    const auto newest_of_client = [&](raft::NodeEventKind kind) {
        return c.past.newest(c.event.number, [&](const PastEvent& e) {
            return e.is_by(c.event.node, kind) && e.node_event().entry.client == c.event.client;
        });
    };
    // The client's entry is removed from the log, or replaced by a snapshot.
    if (trigger.is(RemovesConflict)) return c.add(trigger, newest_of_client(AppendsRequest).last);
    c.add(trigger);
    if (trigger.is(InstallsSnapshot)) {
        const PastEvent append = newest_of_client(AppendsRequest);
        c.add(append, append.last);
    } else if (trigger.is(RedirectsClient)) { // A read may still have been waiting when the node stepped down.
        const PastEvent step = c.past.cause_of(trigger);
        if (step && !step.carries<raft::ClientRequest>()) c.add(newest_of_client(QueuesRead));
    }
}

} // namespace why::inline abi
