// The Node tab: the details of the selected node, or a table of all nodes.
#pragma once

#include <span>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/session/view_state.h"
#include "app/play/text/answer_text.h"
#include "raft/sim/world.h"

namespace app {

// A table of all nodes, shown while no node is selected.
void cluster_table(const Style& style, const ViewState& view_state, const sim::World& world, Actions& actions);

enum class DetailOrder {
    Figure2,   // persistent state, volatile state, state of candidates and leaders: the order of Figure 2, "State"
    RoleFirst, // the state of candidates and leaders first, so that it is visible without scrolling
};

// Draws a node's state on disk, its state in memory, and its timer.
void node_tab_content(const Style& style, const sim::World& world, raft::NodeId node,
                      DetailOrder order = DetailOrder::Figure2, std::span<const ReasonText> missing_votes = {});

// nextIndex and matchIndex for each follower.
void followers_table(const Style& style, const sim::World& world, const raft::Node& leader);

} // namespace app
