// The Faults menu and its partition chooser.
#pragma once

#include "app/actions/action.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"

namespace app {

// Lets the user choose the two groups of a network partition: the nodes are in two rows, and a click moves a node to
// the other row.

// Call inside a menu, which keeps the choice while it is open. Initially the selected nodes form one group, or the
// existing groups are shown.
void partition_chooser(const Style& style, const PanelContext& context, Actions& actions);

// The Faults menu: faults that affect the whole cluster.

// Adds the items to the open menu.
void faults_menu_items(const Style& style, const PanelContext& context, Actions& actions);

// A menu item that makes the next drag on the stage draw `line`. With a mouse, the modifier `keys` starts such a line;
// the item makes the modifier unnecessary, so that it works on a touch screen.
void draw_line_item(const Style& style, std::string_view key, const char* keys, LineTool line, Actions& actions);

} // namespace app
