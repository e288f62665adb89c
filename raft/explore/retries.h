// Which client a Move::Kind::Retry is about.
#pragma once

#include <algorithm>

#include "raft/sim/world.h"

namespace explore::inline abi::detail {

// Returns the first client that waits for an answer and may send its request again to this node, or nullptr.
inline const sim::Client* client_retrying_at(const sim::World& world, raft::NodeId node) {
    const bool is_known_to_clients = node < world.node_count() - world.config.spare_servers;
    const auto found = std::ranges::find_if(world.clients, [&](const sim::Client& client) {
        if (client.state != sim::Client::State::Waiting) return false;
        if (client.pinned_node) return client.pinned_node == node;
        return is_known_to_clients;
    });
    return found == world.clients.end() ? nullptr : &*found;
}

} // namespace explore::inline abi::detail
