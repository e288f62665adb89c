#include "raft/sim/transfer_obstacle.h"

namespace sim::inline abi {

std::optional<TransferObstacle> find_transfer_obstacle(const World& world, NodeId transferee) {
    const std::optional<NodeId> leader = current_leader(world);
    if (!leader) return TransferObstacle::NoLeader;
    if (transferee == *leader) return TransferObstacle::AlreadyLeader;
    if (!world.servers[transferee].up) return TransferObstacle::Stopped;
    const raft::Node& node = world.servers[*leader].node;
    if (!node.configuration.contains(transferee)) return TransferObstacle::NotMember;
    return node.transfer.transferee == transferee ? std::optional(TransferObstacle::InProgress) : std::nullopt;
}

} // namespace sim::inline abi
