#include "app/play/ui/shared/tab_bar.h"

#include <algorithm>
#include <cmath>

#include "app/framework/ui/widgets.h"

namespace app {
namespace {

// Returns the tab under which the view is grouped. This relies on the order of the enum, in which each tab is
// followed by its other views.
Tab tab_that_holds(Tab view) {
    if (view >= Tab::Code) return view;
    if (view >= Tab::Node) return Tab::Node;
    return Tab::Events;
}

std::string tab_label(const Style& style, Tab tab, const std::string& key_prefix, const std::string& id_prefix) {
    return style.imgui_label(key_prefix + std::string(name_of(tab)), id_prefix + std::string(name_of(tab)));
}

// Returns the views of `tabs` that `holder` holds, or all of them if there is no holder.
std::vector<Tab> views_in(TabSet tabs, std::optional<Tab> holder) {
    std::vector<Tab> views;
    for (int i = 0; i < kTabCount; ++i) {
        const auto view = static_cast<Tab>(i);
        if (tabs.contains(view) && (!holder || holder == tab_that_holds(view))) views.push_back(view);
    }
    return views;
}

} // namespace

std::vector<MenuRow> tab_rows(const Style& style, TabSet tabs) {
    std::vector<MenuRow> rows;
    for (const Tab view : views_in(tabs, {}))
        rows.push_back({tab_label(style, view, "panel.", "tab_"), ShowTab{view}});
    return rows;
}

void tab_bar(const Style& style, TabSet tabs, Tab current, float height, Actions& actions) {
    const ImVec2 corner = ImGui::GetCursorPos();
    ImGui::SetCursorPosX(corner.x - ImGui::GetStyle().FramePadding.x);
    for (const Tab tab : {Tab::Events, Tab::Node, Tab::Code, Tab::Safety}) {
        const std::vector<Tab> views = views_in(tabs, tab);
        // Safety appears once Code is open, so that a beginner has only three tabs to choose from.
        const bool is_folded = tab == Tab::Safety && tabs.contains(Tab::Code) && current < Tab::Code;
        if (views.empty() || is_folded) continue;
        const std::string label = tab_label(style, views.front(), "panel.", "tab_");
        if (tab_button(style, label, {tab_width(style, label), height}, tab == tab_that_holds(current)))
            actions.emplace_back(ShowTab{views.front()});
        ImGui::SameLine(0, 0);
    }
    ImGui::NewLine();
    // A second row selects among the views of the current tab. Events needs none, because an answer opens under its
    // event.
    const std::vector<Tab> views = views_in(tabs, tab_that_holds(current));
    if (views.size() < 2 || views.front() == Tab::Events) return;
    const TextStyle text_style(style, kSmall);
    for (const Tab view : views) {
        if (view == views.front()) {
            ImGui::SetCursorPosX(corner.x);
        } else {
            ImGui::SameLine();
        }
        const std::string label = view == tab_that_holds(view) ? tab_label(style, view, "panel.view_", "view_")
                                                               : tab_label(style, view, "panel.", "tab_");
        if (segment_button(style, label, view == current)) actions.emplace_back(ShowTab{view});
    }
}

} // namespace app
