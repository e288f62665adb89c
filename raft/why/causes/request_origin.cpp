#include "raft/why/causes/request_origin.h"

#include <vector>

#include "raft/why/causes/sending_event.h"

namespace why {
namespace {

using history::Record;

template <class Kind>
bool is_input_for(const history::RecordedEvent& event, raft::ClientId client) {
    if (event.record.kind != Record::Kind::Input) return false;
    const auto* input = std::get_if<Kind>(&event.page.input_of(event.record));
    return input != nullptr && input->client == client;
}

bool is_first_send(const Record& record, raft::ClientId client) {
    return record.kind == Record::Kind::Client && record.client == client &&
           static_cast<sim::ClientEvent::Kind>(record.subkind) == sim::ClientEvent::Kind::Asks;
}

std::uint64_t start_of_load(const Past& past, std::uint64_t before, raft::ClientId client) {
    std::uint64_t found = 0;
    past.scan_inputs_backward(before, [&](const history::Mark& mark) {
        if (!past.contains(mark.number)) return true;
        const auto* load = std::get_if<sim::Load>(&mark.input);
        if (load != nullptr && load->client == client) found = mark.number;
        return found != 0;
    });
    return found;
}

} // namespace

// A client sends its requests in the order in which it got them, so this counts back to one that it sent immediately,
// when its queue was empty.
std::uint64_t request_origin(const Past& past, const history::RecordedEvent& first_send) {
    const raft::ClientId client = first_send.record.client;
    if (first_send.record.is(Record::kFromLoad)) return start_of_load(past, first_send.number(), client);
    std::vector<std::uint64_t> request_inputs; // the newest first
    std::size_t sent_count = 1;                // How many of those were sent, up to and including this one.
    std::uint64_t found = 0;
    past.scan_backward(first_send.number(), [&](const history::RecordedEvent& earlier) {
        if (is_input_for<sim::Request>(earlier, client)) request_inputs.push_back(earlier.number());
        if (!is_first_send(earlier.record, client) || earlier.record.is(Record::kFromLoad)) return false;
        const std::optional<history::RecordedEvent> cause = past.find(earlier.cause());
        const bool sent_immediately = cause && is_input_for<sim::Request>(*cause, client);
        if (sent_immediately) {
            found = sent_count <= request_inputs.size() ? request_inputs[request_inputs.size() - sent_count] : 0;
        } else {
            ++sent_count;
        }
        return sent_immediately;
    });
    return found;
}

std::uint64_t waiting_read_of(const Past& past, const history::RecordedEvent& event, raft::NodeId node,
                              raft::ClientId client) {
    std::uint64_t found = 0;
    past.scan_backward(event.number(), [&](const history::RecordedEvent& earlier) {
        const Record& node_event = earlier.record;
        const bool queues_read = node_event.is(raft::NodeEventKind::QueuesRead) && node_event.node == node;
        if (queues_read && earlier.page.node_event_of(node_event).entry.client == client) found = earlier.number();
        return found != 0;
    });
    return found;
}

std::uint64_t previous_attempt(const Past& past, const history::RecordedEvent& retry) {
    const raft::RequestNumber request = retry.page.client_event_of(retry.record).request;
    std::uint64_t found = 0;
    past.scan_backward(retry.number(), [&](const history::RecordedEvent& earlier) {
        if (earlier.record.kind != Record::Kind::Client || earlier.record.client != retry.record.client) return false;
        const sim::ClientEvent client = earlier.page.client_event_of(earlier.record);
        const bool sends =
            client.kind == sim::ClientEvent::Kind::Asks || client.kind == sim::ClientEvent::Kind::Retries;
        if (sends && client.request == request) found = earlier.number();
        return sends;
    });
    return found;
}

bool redirects_waiting_client(const Past& past, const history::RecordedEvent& node_event) {
    if (!node_event.record.is(raft::NodeEventKind::RedirectsClient)) return false;
    const std::optional<history::RecordedEvent> step = past.find(node_event.cause());
    return step && !has_body<raft::ClientRequest>(step->record);
}

Reason append_of(const Past& past, const history::RecordedEvent& event, raft::NodeId node, raft::ClientId client) {
    Reason found{};
    past.scan_backward(event.number(), [&](const history::RecordedEvent& earlier) {
        const Record& node_event = earlier.record;
        const bool appends = node_event.is(raft::NodeEventKind::AppendsRequest) && node_event.node == node;
        if (appends && earlier.page.node_event_of(node_event).entry.client == client)
            found = {earlier.number(), node_event.last};
        return found.number != 0;
    });
    return found;
}

bool begins_request(const Past& past, const Record& client, std::uint64_t cause) {
    if (static_cast<sim::ClientEvent::Kind>(client.subkind) != sim::ClientEvent::Kind::Asks) return false;
    const std::optional<history::RecordedEvent> cause_event = past.find(cause);
    return !cause_event || cause_event->record.kind != Record::Kind::Input;
}

} // namespace why
