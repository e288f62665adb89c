// The Faults menu: faults that affect the whole cluster.
#pragma once

#include "app/actions/action.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"

namespace app {

// Adds the items to the open menu.
void faults_menu_items(const Style& style, const PanelContext& context, Actions& actions);

// A menu item that makes the next drag on the stage draw `line`. With a mouse, the modifier `keys` starts such a line;
// the item makes the modifier unnecessary, so that it works on a touch screen.
void draw_line_item(const Style& style, std::string_view key, const char* keys, LineTool line, Actions& actions);

} // namespace app
