// Whether the user can ask the leader to transfer leadership to a node.
#pragma once

#include <cstdint>
#include <optional>

#include "raft/sim/world.h"

namespace sim::inline abi {

// The reason why leadership cannot be transferred to a node.
enum class TransferObstacle : std::uint8_t {
    NoLeader,
    AlreadyLeader,
    Stopped,
    NotMember,
    InProgress, // a transfer to this node is already in progress
};

// Returns nullopt if the leader can transfer leadership to this node now (Ongaro's thesis, 3.10).
std::optional<TransferObstacle> find_transfer_obstacle(const World& world, NodeId transferee);

} // namespace sim::inline abi
