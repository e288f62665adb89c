#include "app/play/ui/responsive_layout.h"

#include <algorithm>
#include <cmath>

#include "app/play/ui/shared/scene_view.h"
#include "app/play/ui/side_panel/side_panel.h"
#include "app/play/ui/stage/message_card_buttons.h"
#include "app/play/ui/stage/request_box.h"
#include "app/play/ui/timeline/timeline_panel.h"
#include "render/stage/stage_scene.h"
#include "third_party/imgui/outlines.h"

namespace app {

float height_of(const std::vector<Strip>& strips) {
    float height = 0;
    for (const Strip& strip : strips)
        height += strip.height;
    return height;
}

void draw_highlight(const Style& style) {
    const float inset = std::round(style.em * 0.25F);
    const ImVec2 min = ImGui::GetWindowPos();
    const ImVec2 size = ImGui::GetWindowSize();
    outlines::rect(*ImGui::GetWindowDrawList(), {min.x + inset, min.y + inset},
                   {min.x + size.x - inset, min.y + size.y - inset}, to_u32(style.theme.accent), style.em * 0.6F,
                   std::max(2.0F, style.em * 0.16F));
}

void draw_edge(const Style& style, Edge edge) {
    if (edge == Edge::None) return;
    const float thickness = std::max(1.0F, std::round(style.em / 15));
    const ImVec2 min = ImGui::GetWindowPos();
    const ImVec2 size = ImGui::GetWindowSize();
    ImVec2 from = min;
    ImVec2 to{min.x + size.x, min.y + size.y};
    if (edge == Edge::Top) to.y = from.y + thickness;
    if (edge == Edge::Bottom) from.y = to.y - thickness;
    if (edge == Edge::Left) to.x = from.x + thickness;
    ImGui::GetWindowDrawList()->AddRectFilled(from, to, to_u32(style.theme.border));
}

namespace {

// In em.
constexpr float kRequestBoxHeight = 3.4F;
constexpr float kMinWidthForSidePanel = 80; // the stage and the side panel fit side by side
constexpr float kMinWidth = 72;             // the smallest window that shows everything: 1024 × 640 pixels
constexpr float kMinHeight = 45;

// Returns the smallest height, in em, at which every node has its log beside it.
float min_stage_height(int nodes) {
    const int rows = (nodes + 1) / 2;
    return std::max(16.0F, 6.6F * static_cast<float>(rows));
}

// Adds the Why tab if the user has asked a question in a step that does not show it. Returns whether it did.
bool add_requested_why_tab(LessonFocus& focus, const RunContext& context) {
    const bool shows_two_runs = context.policy.run_beside != nullptr;
    if (!context.view_state.is_why_revealed() || (focus.tabs.contains(Tab::Why) && !shows_two_runs)) return false;
    focus.tabs.insert(Tab::Why);
    // The answer covers the tab that the step points at.
    for (const Panel panel : {Panel::Events, Panel::Inspector})
        std::erase(focus.pointed_panels, panel);
    return true;
}

// Returns whether the card of a message and the table above it are readable in a stage of this size. Without a column
// beside the ring, they need all the height that they can get.
bool has_space_for_message_card(const Style& style, const RunContext& context, render::Point size) {
    constexpr float kHeightOfBars = 3; // em; above the stage
    render::View view = view_of(style, context.view_state, context.session.speed());
    add_message_card(view, context);
    const float width = render::table_width_beside_ring(size, style.em);
    return width > 0 &&
           render::fits_card_column(view, context.world.node_count(), {width, size.y - kHeightOfBars * style.em});
}

} // namespace

ResponsiveLayout responsive_layout(LessonFocus focus, const Style& style, const RunContext& context, ImVec2 window,
                                   float used_height) {
    ResponsiveLayout result{.focus = std::move(focus)};
    result.panel_collapsible = add_requested_why_tab(result.focus, context);
    result.tabs = result.focus.tabs;
    LessonFocus& visible = result.focus;
    const float em = style.em;
    const bool timeline_highlighted = visible.points_at(Panel::Timeline);

    const int nodes = context.world.node_count();
    if (context.data.message != nullptr && visible.timeline) {
        const float height = window.y - used_height - plan_timeline(style, nodes, window.y).height;
        visible.timeline = has_space_for_message_card(style, context, {window.x, height});
    }

    const bool small = window.x < kMinWidth * em || window.y < kMinHeight * em;
    const bool collapsed = context.window.settings.panels_hidden; // by the user's setting
    const bool shows_everything = !style.presenting && style.text_scale <= 1 && !small && !collapsed;
    if (shows_everything) return result;
    if (visible.side_panel() && (collapsed || style.presenting || window.x < kMinWidthForSidePanel * em))
        result.panel_collapsible = true;
    if (result.panel_collapsible && !context.view_state.panel_revealed) visible.tabs = visible.pointed_tabs();
    const float timeline_height = plan_timeline(style, nodes, 0).height;
    float height_left = window.y - used_height - min_stage_height(nodes) * em;
    // On a phone the lesson's text refers to the stage, which is larger without the timeline.
    const bool phone = style.touch_size > 0 && side_panel_width(style, window.x) >= window.x;
    if (visible.timeline && !timeline_highlighted) {
        const bool lesson_needs_stage = (style.presenting || phone) && !context.policy.arranges_panels;
        visible.timeline = height_left >= timeline_height && !collapsed && !lesson_needs_stage;
    }
    if (visible.timeline) height_left -= timeline_height;
    if (visible.request_box && !visible.points_at(Panel::Request)) {
        // A touch screen has no key that reveals the box.
        const bool is_required =
            context.view_state.request_revealed || (style.touch_size > 0 && context.lesson == nullptr);
        visible.request_box = height_left >= kRequestBoxHeight * em || is_required;
    }
    result.panel_and_request_box_fit =
        window.x - side_panel_width(style, window.x, visible.layers.log_table) >= min_request_box_width(style) + em;
    if (visible.side_panel() && !result.panel_and_request_box_fit && !visible.points_at(Panel::Request))
        visible.request_box = false;
    return result;
}

} // namespace app
