#include "app/play/ui/side_panel/side_panel.h"

#include <algorithm>
#include <cmath>

#include "app/framework/ui/widgets.h"
#include "app/play/ui/shared/safety_summary.h"
#include "app/play/ui/side_panel/clients_tab.h"
#include "app/play/ui/side_panel/events_tab.h"
#include "app/play/ui/side_panel/node_tab.h"
#include "app/play/ui/side_panel/roles_tab.h"
#include "app/play/ui/side_panel/safety_tab.h"
#include "app/play/ui/side_panel/why_tab.h"

namespace app {
namespace {

// In em. In a narrower window the panel has the full width and is below the stage.
constexpr float kMinWindowWidthBeside = 42;

// A lesson that highlights this tab is about the leader's knowledge of its followers, so the tab shows the leader if no
// node is selected.
void node_tab(const Style& style, const RunContext& context, bool highlighted, Actions& actions) {
    const auto node = context.view_state.selected_node();
    const auto leader = highlighted ? sim::leader_even_if_paused(context.world) : std::nullopt;
    if (node && *node < context.world.node_count()) {
        node_tab_content(style, context.world, *node, highlighted ? DetailOrder::RoleFirst : DetailOrder::Figure2,
                         context.data.missing_votes);
    } else if (leader) {
        node_tab_content(style, context.world, *leader, DetailOrder::RoleFirst);
    } else {
        cluster_table(style, context.view_state, context.world, actions);
    }
}

void draw_tab_content(const Style& style, const RunContext& context, Tab tab, SidePanelMemory& memory, bool highlighted,
                      bool is_on_card, Actions& actions) {
    switch (tab) {
        case Tab::Events: memory.events.show(style, context, actions); break;
        case Tab::Node: node_tab(style, context, highlighted, actions); break;
        case Tab::Clients: clients_tab(style, context, actions); break;
        case Tab::Why:
            ImGui::PushStyleColor(ImGuiCol_Button, to_u32(is_on_card ? style.theme.surface : style.theme.sunken));
            if (context.data.why != nullptr) why_tab(style, context, actions);
            ImGui::PopStyleColor();
            break;
        case Tab::Roles:
            if (context.data.roles) roles_tab(style, context, actions);
            break;
        case Tab::Code:
            if (context.data.code != nullptr) memory.code.show(style, context, actions);
            break;
        case Tab::Safety:
            if (context.data.safety != nullptr) safety_tab(style, context, actions);
            break;
    }
}

void close_panel_button(const Style& style, const SidePanelPlan& plan, Actions& actions) {
    const float height = ImGui::GetFrameHeight();
    ImGui::SetCursorPos(
        {plan.width - plan.close_button_width, std::round(plan.tabs_top + (plan.tabs_height - height) / 2)});
    if (icon_button(style, "###close_panel", Icon::Close, {plan.close_button_width, height}))
        actions.emplace_back(ClosePanel{});
    item_tooltip(style, style.text("panel.close"));
}

bool shows_safety_summary(const RunContent& context, const SidePanelPlan& plan) {
    // The Safety tab shows everything that the summary does.
    if (plan.current_tab == Tab::Safety) return false;
    if (context.session.past().history().verdict(context.session.now()).is_broken()) return true;
    // While nothing is broken, the summary gives way where space is short: on a phone, and below the Code tab's footer.
    const bool is_phone = plan.width >= context.window.size.x;
    const bool has_opened_safety_tab = context.window.settings.tabs.contains(Tab::Safety);
    return has_opened_safety_tab && !is_phone && plan.current_tab != Tab::Code;
}

} // namespace

float side_panel_width(const Style& style, float window_width, bool has_log_table) {
    if (window_width < style.em * kMinWindowWidthBeside) return window_width;
    if (has_log_table) return std::round(std::clamp(window_width * 0.4F, style.em * 21, style.em * 46));
    return std::round(std::clamp(window_width * 0.294F, style.em * 21, style.em * 34));
}

SidePanelPlan plan_side_panel(const Style& style, TabSet tabs, const RunContent& context, float width,
                              const PanelPlacement& panels) {
    const float em = style.em;
    SidePanelPlan plan{.tabs = tabs,
                       .current_tab = tabs.or_first(context.view_state.tab),
                       .width = width,
                       .margin = std::round(em * 1.1F),
                       .tabs_top = std::round(em * 0.25F)};
    if (!context.policy.arranges_panels && !panels.is_revealed) return plan;
    plan.tabs_height = std::max(std::round(em * 2.5F), style.touch_size);
    if (panels.is_revealed) plan.close_button_width = std::max(std::round(em * 2), style.touch_size);
    if (shows_safety_summary(context, plan)) plan.footer_height = plan.tabs_height;
    return plan;
}

void side_panel(const Style& style, const RunContext& context, const SidePanelPlan& plan, SidePanelMemory& memory,
                bool highlighted, Actions& actions) {
    ImGui::SetCursorPos({plan.margin, plan.tabs_top});
    if (plan.tabs_height > 0) tab_bar(style, plan.tabs, plan.current_tab, plan.tabs_height, actions);
    float content_top = ImGui::GetCursorPosY();
    if (plan.close_button_width > 0) close_panel_button(style, plan, actions);

    const float bottom = ImGui::GetWindowHeight() - plan.footer_height;
    // The Why tab shows its answer on a card below the events that have led to it. A short panel has space only for the
    // answer.
    constexpr float kMinAnswerHeight = 18; // em
    const bool has_card = plan.current_tab == Tab::Why && bottom - content_top > kMinAnswerHeight * style.em;
    const float inset = has_card ? std::round(style.em * 0.5F) : 0;
    if (has_card) {
        const float height = std::min(bottom - content_top - kMinAnswerHeight * style.em, bottom / 7);
        content_top += memory.events.show_latest(
            style, context, {plan.margin, content_top, plan.width - 2 * plan.margin, height}, actions);
        const ImVec2 corner = ImGui::GetWindowPos();
        ImGui::GetWindowDrawList()->AddRectFilled(
            {corner.x + inset, corner.y + content_top}, {corner.x + plan.width - inset, corner.y + bottom - inset},
            to_u32(render::mixed(style.theme.accent, style.theme.surface, 0.07F)), inset);
    }
    ImGui::SetCursorPos({inset, content_top});
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {plan.margin - inset / 2, style.em * 0.4F + inset / 2});
    const std::string id = "###" + std::string(name_of(plan.current_tab)); // each tab has its own scroll position
    if (ImGui::BeginChild(id.c_str(), {-inset, std::max(1.0F, bottom - content_top - inset)},
                          ImGuiChildFlags_AlwaysUseWindowPadding | ImGuiChildFlags_NavFlattened)) {
        draw_tab_content(style, context, plan.current_tab, memory, highlighted, has_card, actions);
    }
    ImGui::EndChild();
    ImGui::PopStyleVar();
    if (plan.footer_height == 0) return;
    const ImVec2 corner = ImGui::GetWindowPos();
    ImGui::GetWindowDrawList()->AddLine({corner.x + plan.margin, corner.y + bottom},
                                        {corner.x + ImGui::GetWindowWidth() - plan.margin, corner.y + bottom},
                                        to_u32(style.theme.border));
    ImGui::SetCursorPos({plan.margin, bottom});
    safety_summary(style, context, {plan.width - 2 * plan.margin, plan.footer_height}, actions);
}

} // namespace app
