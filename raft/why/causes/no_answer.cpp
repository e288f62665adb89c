#include "raft/why/causes/no_answer.h"

#include <algorithm>
#include <iterator>

#include "raft/why/causes/causing_inputs.h"
#include "raft/why/causes/outages.h"
#include "raft/why/causes/sending_event.h"
#include "raft/why/variation.h"

namespace why {
namespace {

using history::Record;
using sim::ClientEvent;

bool may_delay_answer(const sim::Input& input) {
    return is_fault_or_timing(input) ||
           std::holds_alternative<sim::FireTimer>(input); // an election makes the leader step down
}

// What stopped the node that the client asked, if its request found the node killed, or paused until now; else 0. An
// earlier fault may have been enough as well, but this is what happened to the request.
std::uint64_t stop_of_asked(const Past& past, std::uint64_t before, std::uint64_t asked, raft::ClientId client) {
    std::uint64_t stop = 0;
    past.scan_backward(before, [&](const history::RecordedEvent& one) {
        const Record& record = one.record;
        if (!has_body<raft::ClientRequest>(record) || record.client != client) return one.number() <= asked;
        if (record.is(sim::MessageEvent::Kind::Lost) && one.page.lost_by(record) == sim::LostBy::Stopped)
            stop = last_stop(past, one.number(), record.node);
        const std::uint64_t paused =
            record.is(sim::MessageEvent::Kind::Sent) ? lasting_stop(past, before, record.peer) : 0;
        const std::optional<history::RecordedEvent> pause = past.find(paused);
        if (pause && pause->record.at <= one.page.due_of(record)) stop = paused;
        return one.number() <= asked;
    });
    return stop;
}

} // namespace

std::vector<std::uint64_t> reasons_for_no_answer(const history::Run& run, history::BranchId branch, const Past& past,
                                                 const history::RecordedEvent& event) {
    const std::optional<history::RecordedEvent> asked = past.find(event.cause());
    // Its own asking is the cause only where nothing came since.
    if (event.record.kind != Record::Kind::Client || !asked || asked->record.kind != Record::Kind::Client) return {};
    const ClientEvent done = event.page.client_event_of(event.record);
    const auto is_same = [done](const ClientEvent& one) {
        return one.client == done.client && one.request == done.request;
    };
    const auto happens = [=](const sim::TraceEvent& one) {
        const auto* client = std::get_if<ClientEvent>(&one.payload);
        return client != nullptr && is_same(*client) && client->kind == done.kind;
    };
    const auto hears = [=](const sim::TraceEvent& one) {
        const auto* client = std::get_if<ClientEvent>(&one.payload);
        return client != nullptr && is_same(*client) &&
               (client->kind == ClientEvent::Kind::Done || client->kind == ClientEvent::Kind::Redirected);
    };
    const sim::Time since = asked->record.at;
    const InputSearch search{.position = {branch, event.record.at},
                             .matches = happens,
                             .not_before = since,
                             .may_be_cause = may_delay_answer,
                             .since = since,
                             .preempts = hears};
    std::vector<std::uint64_t> reasons = find_causing_inputs_and_faults(run, past, search, since);
    std::ranges::copy(find_causing_settings(run, past, search, reasons), std::back_inserter(reasons));
    const std::uint64_t stop = stop_of_asked(past, event.number(), asked->number(), done.client);
    if (stop != 0 && std::ranges::count(reasons, stop) == 0) reasons.push_back(stop);
    past.scan_backward(event.number(), [&](const history::RecordedEvent& one) {
        const bool of_client = has_body<raft::ClientRequest>(one.record) || has_body<raft::ClientReply>(one.record);
        const bool lost = one.record.is(sim::MessageEvent::Kind::Lost) && of_client &&
                          one.record.client == done.client && one.page.lost_by(one.record) == sim::LostBy::Chance;
        if (lost) reasons.push_back(one.number());
        return one.number() <= asked->number();
    });
    return reasons;
}

} // namespace why
