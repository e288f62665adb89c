// The conditions for a node to take over from a leader that hands over (thesis 3.10).
#pragma once

#include <optional>

#include "raft/why/answers/conditions.h"

namespace why {

bool hands_over_to(const sim::World& world, NodeId leader, NodeId node);

// Has a leader been asked to hand over to this node? It then stands as soon as it is told, and nodes vote for it though
// they hear a leader.
bool is_to_take_over(const sim::World& world, NodeId node);

// Need::ToldToStand, waiting: a leader has told the node to stand, and that has not arrived yet; or it will, when the
// node has every entry.
std::optional<Condition> told_to_stand(const sim::World& world, NodeId node);

// Need::ToldToStand, missing: a leader is to hand over to the node, and the node does not hear of that. `gives_up`: the
// leader ends to hand over before it knows that the node has every entry.
std::optional<Condition> not_told_to_stand(const sim::World& world, NodeId node, bool gives_up);

} // namespace why
