// Cutting and mending links, and partitions that are offered in a menu.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/actions/action.h"
#include "raft/sim/world.h"

namespace app {

// Is every link of the node cut in both directions? Never in a cluster of one.
bool is_isolated(const sim::World& world, raft::NodeId node);

// Mends the cut links of the node.
std::vector<sim::Input> rejoin(const sim::World& world, raft::NodeId node);

enum class LinkState { Whole, CutForth, CutBack, Cut }; // forth: from the first to the second
LinkState link_state(const sim::World& world, raft::NodeId from, raft::NodeId to);

// For a double click on a link: cuts a whole link, mends any other.
sim::Input toggled(const sim::World& world, raft::NodeId from, raft::NodeId to);

// The same for one direction of the link.
sim::Input toggled_one_way(const sim::World& world, raft::NodeId from, raft::NodeId to);

// The leader in a minority, the leader alone, followers in a minority, each node alone.
struct PartitionPreset {
    std::string id;                          // "leader_in_minority": the key of its words is faults.ID
    std::optional<sim::Partition> partition; // empty: it needs a leader among one set of members
};
std::vector<PartitionPreset> partition_presets(const sim::World& world);

} // namespace app
