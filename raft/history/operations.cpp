#include "raft/history/operations.h"

#include <algorithm>

namespace history::inline abi {

void LogOrder::add(const sim::World& world, const sim::ClientEvent& event) {
    const bool fits_log_order = monitor_.observe(world, event);
    if (!fits_log_order) mismatches_.push_back({event.client, event.command, event.result, world.now});
}

bool LogOrder::is_wrong(raft::ClientId client, sim::Time at) const {
    const std::optional<check::WrongAnswer>& first_wrong = monitor_.wrong_answer();
    if (!first_wrong || at < first_wrong->at) return false;
    const auto is_read_by_client = [&](const Answer& answer) {
        return answer.client == client && answer.command.op == raft::Op::Get;
    };
    if (at == first_wrong->at && client == first_wrong->answer.client) return true;
    const auto begin = std::ranges::lower_bound(mismatches_, at, {}, &Answer::at);
    const auto end = std::ranges::upper_bound(mismatches_, at, {}, &Answer::at);
    return std::any_of(begin, end, is_read_by_client);
}

const ClientOperations* Operations::find(raft::ClientId client) const {
    const auto it = std::ranges::lower_bound(clients_, client, {}, &ClientOperations::client);
    return it != clients_.end() && it->client == client ? &*it : nullptr;
}

ClientOperations& Operations::find_or_add(raft::ClientId client) {
    auto it = std::ranges::lower_bound(clients_, client, {}, &ClientOperations::client);
    if (it == clients_.end() || it->client != client) {
        it = clients_.insert(it, ClientOperations{.client = client, .all = {}, .unsuccessful = {}});
    }
    return *it;
}

void Operations::add(const sim::World& world, const sim::TraceEvent& event) {
    const auto* client_event = std::get_if<sim::ClientEvent>(&event.payload);
    if (client_event == nullptr) return;
    log_order_.add(world, *client_event);
    ClientOperations& operations = find_or_add(client_event->client);
    if (client_event->kind == sim::ClientEvent::Kind::Asks) {
        return operations.all.push_back({.started = event.at, .command = client_event->command});
    }
    const bool ends_request = client_event->kind >= sim::ClientEvent::Kind::Done;
    if (!ends_request) return; // the client only repeats the same request
    // A request that was given up may still be answered later, which changes its outcome.
    Operation& operation = operations.all.mutable_back();
    operation.ended = event.at;
    operation.result = client_event->result;
    operation.state = sim::state_after(client_event->kind);
    const auto index = static_cast<std::uint32_t>(operations.all.size() - 1);
    const bool is_listed = !operations.unsuccessful.empty() && operations.unsuccessful.back() == index;
    const bool is_unsuccessful = operation.state != sim::Client::State::Done;
    if (is_listed && !is_unsuccessful) operations.unsuccessful.pop_back();
    if (is_unsuccessful && !is_listed) operations.unsuccessful.push_back(index);
}

} // namespace history::inline abi
