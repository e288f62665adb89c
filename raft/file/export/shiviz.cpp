#include "raft/file/export/shiviz.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "raft/core/message.h"
#include "raft/file/text/command_text.h"
#include "raft/sim/network.h"

namespace file::inline abi {
namespace {

using MessageEventKind = sim::MessageEvent::Kind;

std::string client_host(raft::ClientId client) {
    return "client" + std::to_string(client);
}

std::string endpoint_name(const raft::Message& message, raft::NodeId endpoint) {
    if (endpoint == raft::kClientSide) return client_host(raft::client_of(message));
    return {raft::name_of(endpoint)};
}

// The host of the event; empty if it belongs to none.
std::string host_of(const sim::TraceEvent& event) {
    if (const auto* client = std::get_if<sim::ClientEvent>(&event.payload)) return client_host(client->client);
    const auto* message = std::get_if<sim::MessageEvent>(&event.payload);
    if (message == nullptr)
        return event.node < raft::kMaxNodes ? std::string{raft::name_of(event.node)} : std::string();
    if (message->kind == MessageEventKind::Lost) return {};
    const raft::Message& contents = message->in_flight.message;
    return endpoint_name(contents, message->kind == MessageEventKind::Sent ? contents.from : contents.to);
}

std::string describe_message(const raft::Message& message) {
    const std::string type(raft::name_of(message.body));
    return message.term == 0 ? type : type + ", term " + std::to_string(message.term);
}

struct DescribeEvent {
    std::string operator()(const sim::NodeActed& acted) const {
        const raft::NodeEvent& event = acted.event;
        std::string text = ", term " + std::to_string(event.term);
        if (event.peer < raft::kMaxNodes) text += std::string(", node ") + raft::name_of(event.peer);
        if (event.index != 0) text += ", index " + std::to_string(event.index);
        return text;
    }
    std::string operator()(const sim::MessageEvent& event) const {
        const raft::Message& message = event.in_flight.message;
        const bool sent = event.kind == MessageEventKind::Sent;
        return (sent ? " to " + endpoint_name(message, message.to) : " from " + endpoint_name(message, message.from)) +
               ": " + describe_message(message);
    }
    std::string operator()(const sim::ClientEvent& event) const { return ": " + write_command(event.command); }
    std::string operator()(const auto&) const { return {}; }
};

} // namespace

std::string ShivizLog::header() {
    return "(?<host>\\S+) (?<clock>\\{.*\\})\\n(?<event>.*)\n\n";
}

std::string ShivizLog::write(const sim::TraceEvent& event) {
    const auto* message = std::get_if<sim::MessageEvent>(&event.payload);
    const std::string host = host_of(event);
    if (host.empty()) {
        if (message != nullptr) sent_.erase(message->in_flight.id);
        return {};
    }
    Clock& clock = clocks_[host];
    if (message != nullptr && message->kind == MessageEventKind::Delivered) {
        if (const auto send_clock = sent_.extract(message->in_flight.id); !send_clock.empty()) {
            for (const auto& [other, count] : send_clock.mapped())
                clock[other] = std::max(clock[other], count);
        }
    }
    ++clock[host];
    if (message != nullptr && message->kind == MessageEventKind::Sent) sent_[message->in_flight.id] = clock;
    return host + ' ' + nlohmann::json(clock).dump() + '\n' + std::string(sim::name_of(event)) +
           std::visit(DescribeEvent{}, event.payload) + '\n';
}

} // namespace file::inline abi
