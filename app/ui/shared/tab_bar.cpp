#include "app/ui/shared/tab_bar.h"

#include <algorithm>
#include <array>
#include <string>

#include "app/ui/shared/widgets.h"

namespace app {
namespace {

std::string_view tab_label(const Style& style, Tab tab) {
    return style.text("panel." + std::string(name_of(tab)));
}

std::string id_of(Tab tab) {
    return "tab_" + std::string(name_of(tab));
}

constexpr const char* kOverflowLabel = "…";

// In em. The gap between two labels is as large as the bar allows, within these limits.
constexpr float kMaxTabGap = 1.9F;
constexpr float kMinTabGap = 1;

// Lays out the current tab and as many of the first other tabs as fit beside it. The rest go into the menu.
TabBarPlan layout_tabs(const std::vector<TabBarPlan::Item>& all, Tab current, float gap, float available_width) {
    TabBarPlan plan{.padding = gap / 2};
    float remaining = available_width;
    for (const TabBarPlan::Item& item : all) {
        if (item.tab == current) remaining -= item.width + gap;
    }
    float x = 0;
    for (TabBarPlan::Item item : all) {
        const bool is_current = item.tab == current;
        if (!is_current && (!plan.overflow.empty() || item.width > remaining)) {
            plan.overflow.push_back(item.tab);
            continue;
        }
        if (!is_current) remaining -= item.width + gap;
        item.x = x;
        x += item.width + gap;
        plan.items.push_back(item);
    }
    plan.overflow_x = x - gap / 2;
    return plan;
}

void draw_tab_label(const Style& style, const std::string_view text, ImVec2 position, float height, float width,
                    bool is_current, bool hovered) {
    const float em = style.em;
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    draw.AddText({position.x, position.y + (height - ImGui::GetTextLineHeight()) / 2},
                 to_u32(is_current || hovered ? style.theme.text : style.theme.muted_text), text.data(),
                 text.data() + text.size());
    if (!is_current) return;
    draw.AddRectFilled({position.x, position.y + height - em * 0.35F},
                       {position.x + width, position.y + height - em * 0.15F}, to_u32(style.theme.text), em * 0.1F);
}

} // namespace

TabBarPlan plan_tab_bar(const Style& style, TabSet tabs, TabSet preferred, Tab current, float width) {
    // Measure in bold, as the current tab is drawn, so that the labels do not move when another tab is selected.
    const TextStyle text_style(style, kNormal, render::Weight::Bold);
    preferred.insert(current);
    std::vector<TabBarPlan::Item> all;
    std::vector<Tab> in_menu;
    float total_width = 0;
    for (int i = 0; i < kTabCount; ++i) {
        const auto tab = static_cast<Tab>(i);
        if (!tabs.contains(tab)) continue;
        if (!preferred.contains(tab)) {
            in_menu.push_back(tab);
            continue;
        }
        const float min_width = style.touch_size - style.em * kMinTabGap / 2;
        all.push_back({.tab = tab, .width = std::max(text_width(tab_label(style, tab)), min_width)});
        total_width += all.back().width;
    }
    const float menu_width = menu_button_width(style, kOverflowLabel);
    const float available_width = in_menu.empty() ? width : width - menu_width;
    const float gaps = all.size() > 1 ? static_cast<float>(all.size() - 1) : 1;
    const float gap = std::min(style.em * kMaxTabGap, (available_width - total_width) / gaps);
    const float min_gap = style.em * kMinTabGap;
    TabBarPlan plan = gap >= min_gap ? layout_tabs(all, current, gap, available_width + gap + 1)
                                     : layout_tabs(all, current, min_gap, width + min_gap / 2 - menu_width);
    plan.overflow.insert(plan.overflow.end(), in_menu.begin(), in_menu.end());
    std::ranges::sort(plan.overflow);
    return plan;
}

void tab_items(const Style& style, std::span<const Tab> tabs, Actions& actions) {
    for (const Tab tab : tabs) {
        const std::string label = std::string(tab_label(style, tab)) + "###" + id_of(tab);
        if (ImGui::MenuItem(label.c_str())) actions.emplace_back(ShowTab{tab});
    }
}

void tab_bar(const Style& style, const TabBarPlan& plan, Tab current, float height, Actions& actions) {
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    for (const TabBarPlan::Item& item : plan.items) {
        const bool is_current = item.tab == current;
        const TextStyle text_style(style, kNormal, is_current ? render::Weight::Bold : render::Weight::SemiBold);
        // The first label is aligned with the panel's text.
        const float left_padding = std::min(plan.padding, item.x);
        ImGui::SetCursorScreenPos({corner.x + item.x - left_padding, corner.y});
        const std::string id = "###" + id_of(item.tab);
        const ImVec2 size{left_padding + item.width + plan.padding, height};
        if (ImGui::InvisibleButton(id.c_str(), size, ImGuiButtonFlags_EnableNav)) {
            actions.emplace_back(ShowTab{item.tab});
        }
        const std::string_view text = tab_label(style, item.tab);
        draw_tab_label(style, text, {corner.x + item.x, corner.y}, height, text_width(text), is_current,
                       ImGui::IsItemHovered());
    }
    if (plan.overflow.empty()) return;
    ImGui::SetCursorScreenPos({corner.x + plan.overflow_x, corner.y + (height - ImGui::GetFrameHeight()) / 2});
    if (!begin_menu_button(style, (std::string(kOverflowLabel) + "###more_tabs").c_str(), "###more_tabs_menu")) return;
    tab_items(style, plan.overflow, actions);
    ImGui::EndPopup();
    pop_popup_style();
}

} // namespace app
