#include "raft/history/operations.h"

#include <algorithm>

#include "raft/sim/logs.h"

namespace history {

LogOrder::Client& LogOrder::client(raft::ClientId id) {
    const auto it = std::ranges::lower_bound(clients_, id, {}, &Client::id);
    return it != clients_.end() && it->id == id ? *it : *clients_.insert(it, {.id = id});
}

void LogOrder::apply_committed(const sim::World& world) {
    if (world.committed.index <= values_.size()) return;
    const raft::Log* log = sim::Commitments(world).log();
    for (raft::Index index = values_.size() + 1; log != nullptr && index <= world.committed.index; ++index) {
        const raft::Entry& entry = log->at(index);
        const bool has_failed = entry.client != 0 && entry.request == client(entry.client).failed;
        if (!has_failed && raft::apply(machine_, entry).took_effect && entry.client != 0) {
            client(entry.client).applied_at = index;
        }
        values_.push_back(machine_.value);
    }
}

std::optional<raft::Index> LogOrder::position_of(const sim::ClientEvent& answer) {
    const Client& asking = client(answer.client);
    if (answer.command.op != raft::Op::Get) {
        const raft::ClientSession* session = raft::find_session(machine_, answer.client);
        const bool fits = session != nullptr && session->request == answer.request && session->result == answer.result;
        return fits && asking.applied_at > asking.earliest ? std::optional(asking.applied_at) : std::nullopt;
    }
    for (raft::Index index = asking.earliest; index <= values_.size(); ++index) {
        if ((index == 0 ? 0 : values_[index - 1]) == answer.result) return index;
    }
    return std::nullopt;
}

void LogOrder::add(const sim::World& world, const sim::ClientEvent& event) {
    using Kind = sim::ClientEvent::Kind;
    if (event.kind == Kind::Asks) client(event.client).earliest = answered_up_to_;
    if (event.kind == Kind::Failed) client(event.client).failed = event.request;
    if (event.kind != Kind::Done) return;
    ++answer_count_;
    apply_committed(world);
    if (const auto position = position_of(event)) {
        answered_up_to_ = std::max(answered_up_to_, *position);
    } else {
        mismatches_.push_back({event.client, event.command, event.result, world.now});
    }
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
    if (log_order_.answer_count() == kSearchedAnswers) searchable_until_ = std::min(searchable_until_, event.at);
    ClientOperations& operations = find_or_add(client_event->client);
    if (client_event->kind == sim::ClientEvent::Kind::Asks) {
        return operations.all.push_back({.started = event.at, .command = client_event->command});
    }
    if (client_event->kind < sim::ClientEvent::Kind::Done) return; // the client repeats the same request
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

} // namespace history
