#include "raft/history/operations.h"

#include <algorithm>

namespace history {

const ClientOperations* Operations::of(raft::ClientId client) const {
    const auto it = std::ranges::lower_bound(clients_, client, {}, &ClientOperations::client);
    return it != clients_.end() && it->client == client ? &*it : nullptr;
}

ClientOperations& Operations::find_or_add(raft::ClientId client) {
    auto it = std::ranges::lower_bound(clients_, client, {}, &ClientOperations::client);
    if (it == clients_.end() || it->client != client) {
        it = clients_.insert(it, ClientOperations{.client = client, .all = {}, .incidents = {}});
    }
    return *it;
}

void Operations::add(const sim::TraceEvent& event) {
    const auto* client_event = std::get_if<sim::ClientEvent>(&event.payload);
    if (client_event == nullptr) return;
    ClientOperations& operations = find_or_add(client_event->client);
    if (client_event->kind == sim::ClientEvent::Kind::Asks) {
        return operations.all.push_back({.started = event.at, .command = client_event->command});
    }
    if (client_event->kind < sim::ClientEvent::Kind::Done) return; // the client repeats the same request
    // A request that was given up may still be answered later, which changes its outcome.
    Operation& operation = operations.all.change_back();
    operation.ended = event.at;
    operation.result = client_event->result;
    operation.state = sim::state_after(client_event->kind);
    const auto index = static_cast<std::uint32_t>(operations.all.size() - 1);
    const bool noted = !operations.incidents.empty() && operations.incidents.back() == index;
    const bool incident = operation.state != sim::Client::State::Done;
    if (noted && !incident) operations.incidents.pop_back();
    if (incident && !noted) operations.incidents.push_back(index);
}

} // namespace history
