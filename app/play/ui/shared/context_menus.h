// The context menus of the empty stage, and of a point in time in the timeline or the event list.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"

namespace app {

// Both menu functions add their items to the open menu.
void stage_context_menu(const Style& style, const RunContext& context, Actions& actions);
// `node` is the node of the clicked event, if an event was clicked.
void time_context_menu(const Style& style, const RunContext& context, sim::Time at, std::optional<raft::NodeId> node,
                       Actions& actions);

// Returns whether the key that opens the focused item's context menu was pressed.
bool menu_key_pressed();

} // namespace app
