// The text of the Node tab: what a node has on its disk and in memory, its votes, and the state of its entries.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/play/text/target_facts.h"
#include "raft/sim/logs.h"
#include "raft/sim/world.h"
#include "render/scene/catalog.h"

namespace app {

// The state that survives a crash.
std::vector<FactLine> disk_lines(const sim::World& world, raft::NodeId node, const render::Catalog& catalog);
// The state that a slow disk is still writing, which a crash would lose. Empty if the disk is idle.
std::vector<FactLine> disk_write_lines(const sim::World& world, raft::NodeId node, const render::Catalog& catalog);
// The volatile state of a node that is up.
std::vector<FactLine> memory_lines(const sim::World& world, raft::NodeId node, const render::Catalog& catalog);
// The votes that a candidate has, and how many it needs.
std::vector<FactLine> vote_lines(const sim::World& world, raft::NodeId node, const render::Catalog& catalog);

// Names the nodes that store the newest entry that the leader knows to be committed. Empty if it does not know them.
std::string committed_entry_holders_text(const raft::Node& leader, const render::Catalog& catalog);

// The key that says whether the node's entry is applied, committed, or neither.
std::string_view entry_state_key(const sim::World& world, const sim::Commitments& commitments, raft::NodeId node,
                                 raft::Index index);

} // namespace app
