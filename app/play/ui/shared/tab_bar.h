// The tab bar of the side panel. A value of the enum Tab names one view of the panel, such as Clients. The bar groups
// these views under four tabs: Events, Node, Code and Safety.
#pragma once

#include "app/play/ui/shared/command_items.h"

namespace app {

// Returns a menu row for each view in `tabs`.
std::vector<MenuRow> tab_rows(const Style& style, TabSet tabs);
// Draws at ImGui's cursor, and leaves the cursor below the bar.
void tab_bar(const Style& style, TabSet tabs, Tab current, float height, Actions& actions);

} // namespace app
