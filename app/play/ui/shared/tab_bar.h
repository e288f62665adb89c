// A bar of underlined tabs, and the table that says which views each tab of the side panel holds.
#pragma once

#include "app/play/ui/shared/command_items.h"

namespace app {

// Returns a menu row for each view.
std::vector<MenuRow> tab_rows(const Style& style, TabSet tabs);
// Draws at ImGui's cursor, and leaves the cursor below the bar.
void tab_bar(const Style& style, TabSet tabs, Tab current, float height, Actions& actions);

} // namespace app
