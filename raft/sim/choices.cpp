#include "raft/sim/choices.h"

#include <algorithm>
#include <tuple>

#include "raft/sim/world.h"

namespace sim::inline abi {
namespace {

void add_in_progress(const World& world, std::vector<Choice>& result) {
    result.reserve(world.network.in_flight_count() + 2 * world.servers.size() + world.clients.size());
    for (const InFlight* in_flight : world.network.in_flight())
        result.push_back({Deliver{in_flight->id}, in_flight->cause});
    const auto message_count = static_cast<std::ptrdiff_t>(result.size()); // already sorted, as ids increase
    for (const Server& server : world.servers) {
        const DiskWrite* write = write_in_progress(world, server.node.id);
        if (write != nullptr) result.push_back({EndWrite{server.node.id}, write->cause});
    }
    if (result.begin() + message_count == result.end()) return;
    std::ranges::stable_sort(result, {}, &Choice::since);
}

// Timers that were armed by the same event, as at the start of a run, are ordered by their remaining time.
void add_timers(const World& world, std::vector<Choice>& result) {
    std::vector<const Server*> waiting;
    for (const Server& server : world.servers) {
        if (has_effect(world, FireTimer{server.node.id})) waiting.push_back(&server);
    }
    std::ranges::stable_sort(waiting, {}, [](const Server* server) {
        return std::tuple(server->timer_cause, server->frozen_timer.remaining, server->timer_due);
    });
    for (const Server* server : waiting)
        result.push_back({FireTimer{server->node.id}, server->timer_cause});
}

void add_clients(const World& world, std::vector<Choice>& result) {
    std::vector<Choice> waiting;
    for (const Client& client : world.clients) {
        if (has_effect(world, Retry{client.id})) waiting.push_back({Retry{client.id}, client.retry_cause});
    }
    std::ranges::stable_sort(waiting, {}, &Choice::since);
    result.insert(result.end(), waiting.begin(), waiting.end());
}

} // namespace

std::vector<Choice> choices(const World& world) {
    std::vector<Choice> result;
    add_in_progress(world, result);
    add_timers(world, result);
    add_clients(world, result);
    return result;
}

} // namespace sim::inline abi
