#include "raft/sim/world.h"

#include <algorithm>
#include <cassert>
#include <iterator>
#include <tuple>

#include "raft/core/membership.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/initial_state.h"
#include "raft/sim/logs.h"
#include "raft/sim/simulator.h"

namespace sim::inline abi {
namespace {

// Returns the eligible leader with the highest term. Any others have not heard of that term yet.
std::optional<NodeId> newest_leader(const World& world, auto is_eligible) {
    const Server* leader = nullptr;
    for (const Server& server : world.servers) {
        if (!is_eligible(server) || server.node.role != raft::Role::Leader) continue;
        if (leader == nullptr || server.node.current_term > leader->node.current_term) leader = &server;
    }
    return leader == nullptr ? std::nullopt : std::optional(leader->node.id);
}

void give_initial_state(World& world, NodeId id) {
    Server& server = world.servers[id];
    server.node = raft::resume_from(server.disk, id, server.node.options, initial_volatile_state(world.config, id));
}

} // namespace

World make_world(const Config& config) {
    assert(config.disks.empty() || config.disks.size() == config.options.nodes);
    assert(config.initial_states.empty() || config.initial_states.size() == config.disks.size());
    World world;
    world.config = config;
    world.servers.resize(config.options.nodes);
    // Logs read from a file hold separate copies of the same entries, so let them share memory.
    std::vector<raft::Disk>& disks = world.config.disks;
    for (std::size_t node = 0; node < disks.size(); ++node) {
        for (std::size_t earlier = 0; earlier < node; ++earlier)
            disks[node].log.share_with(disks[earlier].log);
        world.servers[node].disk = disks[node];
    }
    Simulator simulator(world, {});
    for (NodeId node = 0; node < config.options.nodes; ++node) {
        simulator.boot(node);
        if (!config.initial_states.empty()) give_initial_state(world, node);
        if (!config.imported) simulator.start(node);
    }
    return world;
}

void advance(World& world, Time until, Listener listener) {
    assert(until >= world.now);
    Simulator simulator(world, listener);
    if (world.config.imported) [[unlikely]] {
        return simulator.replay_imported(until);
    }
    simulator.run(until);
}

Time next_due(const World& world) {
    if (world.config.imported) return next_imported_time(world);
    return std::min(
        {world.network.next_due(), earliest_timer(world).due, world.retries.next_due(), earliest_write(world).due});
}

bool has_timer(const Server& server) {
    return server.up && (server.node.role == raft::Role::Leader || can_campaign(server.node));
}

raft::Configuration configuration_of(const World& world) {
    const Capabilities known(world);
    if (const auto leader = current_leader(world); leader && known.knows_state(*leader)) {
        const raft::Node& node = world.servers[*leader].node;
        const bool is_replaced = world.committed.term > node.current_term; // it may have missed a change
        if (!is_replaced || !known.knows_configurations()) return node.configuration;
    }
    const auto newest = std::ranges::max_element(world.servers, {}, [&](const Server& server) {
        return std::tuple(known.knows_state(server.node.id), server.up, server.node.log.last_position());
    });
    if (!known.knows_configurations()) return newest->node.configuration;
    // A committed change counts even if all nodes that have it are stopped.
    const raft::Log* committed = Commitments(world).log();
    const raft::Index index = committed == nullptr ? 0 : committed->last_configuration_index(0, world.committed.index);
    const bool misses_change = index > newest->node.configuration_index;
    return misses_change ? raft::configuration_of(committed->at(index).command) : newest->node.configuration;
}

std::optional<NodeId> current_leader(const World& world) {
    return newest_leader(world, [](const Server& server) { return server.up && !server.paused; });
}

std::optional<NodeId> leader_even_if_paused(const World& world) {
    return newest_leader(world, [](const Server& server) { return server.up; });
}

std::vector<const raft::Message*> pending_messages(const World& world) {
    std::vector<const raft::Message*> messages;
    for (const Server& server : world.servers) {
        server.backlog.for_each([&](const Backlog::Entry& unread) { messages.push_back(&unread.in_flight.message); });
    }
    for (const InFlight* in_flight : world.network.in_flight()) {
        if (!in_flight->lost) messages.push_back(&in_flight->message);
    }
    for (const DiskWrite& write : world.writes) {
        for (const DiskWrite::HeldMessage& held : write.held)
            messages.push_back(&held.message);
    }
    return messages;
}

bool share_long_backlogs(World& world) {
    bool is_any_long = false;
    for (Server& server : world.servers) {
        if (server.backlog.size() < kManyMessages) continue;
        is_any_long = true;
        server.backlog.share();
    }
    return is_any_long;
}

std::optional<NodeId> node_of_long_resume(const World& world, const Input& input) {
    const auto* resume = std::get_if<Resume>(&input);
    if (resume == nullptr) return std::nullopt;
    const std::optional<NodeId> node = resume->node == kTheLeader ? leader_even_if_paused(world) : resume->node;
    return node && world.servers[*node].backlog.is_shared() ? node : std::nullopt;
}

const Client* find_client(const World& world, raft::ClientId id) {
    const auto it = std::ranges::lower_bound(world.clients, id, {}, &Client::id);
    return it != world.clients.end() && it->id == id ? &*it : nullptr;
}

std::vector<raft::ClientId> free_clients(const World& world, std::size_t count) {
    std::vector<raft::ClientId> found;
    for (const Client& client : world.clients) {
        const bool is_busy = client.state == Client::State::Waiting || !client.queued.empty();
        if (!is_busy && !client.load.is_active() && found.size() < count) found.push_back(client.id);
    }
    auto existing = world.clients.begin(); // in order of their ids
    for (raft::ClientId next = 1; found.size() < count && next <= kMaxClientId; ++next) {
        if (existing != world.clients.end() && existing->id == next) {
            ++existing;
        } else {
            found.push_back(next);
        }
    }
    return found;
}

raft::ClientId free_client(const World& world) {
    const std::vector<raft::ClientId> found = free_clients(world, 1);
    return found.empty() ? 0 : found.front();
}

} // namespace sim::inline abi
