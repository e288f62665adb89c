// The tab bar of the side panel. Tabs that do not fit go into a menu at its end.
#pragma once

#include <span>
#include <vector>

#include "app/actions/action.h"
#include "app/ui/shared/style.h"

namespace app {

struct TabBarPlan {
    struct Item {
        Tab tab{};
        float x = 0;     // position of the label in the bar
        float width = 0; // width of the label
    };
    std::vector<Item> items;
    std::vector<Tab> overflow; // the tabs in the menu
    float overflow_x = 0;      // position of the menu's button
    float padding = 0;         // clickable space on both sides of a label
};

// The current tab is always in the bar. Tabs that are not in `preferred` go into the menu.
TabBarPlan plan_tab_bar(const Style& style, TabSet tabs, TabSet preferred, Tab current, float width);

// Adds a menu item for each tab.
void tab_items(const Style& style, std::span<const Tab> tabs, Actions& actions);

// Draws at ImGui's cursor.
void tab_bar(const Style& style, const TabBarPlan& plan, Tab current, float height, Actions& actions);

} // namespace app
