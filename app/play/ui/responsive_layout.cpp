#include "app/play/ui/responsive_layout.h"

#include <algorithm>
#include <cmath>

#include "app/play/ui/shared/scene_view.h"
#include "app/play/ui/side_panel/side_panel.h"
#include "app/play/ui/stage/message_card_buttons.h"
#include "app/play/ui/stage/request_box.h"
#include "app/play/ui/timeline/timeline_panel.h"
#include "render/stage/stage_areas.h"

namespace app {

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
bool add_requested_why_tab(LessonFocus& focus, const RunContent& context) {
    const bool shows_two_runs = context.policy.run_beside != nullptr;
    if (!context.view_state.is_why_revealed() || (focus.tabs.contains(Tab::Why) && !shows_two_runs)) return false;
    focus.tabs.insert(Tab::Why);
    // The answer covers the tab that the step points at.
    for (const Panel panel : {Panel::Events, Panel::Inspector, Panel::Code})
        std::erase(focus.pointed_panels, panel);
    return true;
}

// Returns whether the card of a message and the table above it are readable in a stage of this size. Without a column
// beside the ring, they need all the height that they can get.
bool has_space_for_message_card(const Style& style, const RunContent& context, render::Point size) {
    constexpr float kHeightOfBars = 3; // em; above the stage
    render::View view = view_of(style, context.view_state, context.session.speed());
    add_message_card(view, context);
    const float width = render::table_width_beside_ring(size, style.em);
    return width > 0 &&
           render::fits_card_column(view, context.world.node_count(), {width, size.y - kHeightOfBars * style.em});
}

bool has_space_for_everything(const Style& style, const RunContent& context) {
    const ImVec2 window = context.window.size;
    const bool is_small = window.x < kMinWidth * style.em || window.y < kMinHeight * style.em;
    return !style.presenting && style.text_scale <= 1 && !is_small && !context.window.settings.panels_hidden;
}

} // namespace

VisiblePanels requested_panels(const Style& style, const RunContent& context) {
    LessonFocus focus = context.focus;
    focus.layers.log_table =
        context.view_state.log_table.value_or(focus.layers.log_table) || context.data.message_card != nullptr;
    const bool has_extra_tab = add_requested_why_tab(focus, context);
    const bool is_narrow = context.window.size.x < kMinWidthForSidePanel * style.em;
    const bool lacks_space = !has_space_for_everything(style, context) &&
                             (context.window.settings.panels_hidden || style.presenting || is_narrow);
    const bool is_collapsed = has_extra_tab || (focus.side_panel() && lacks_space);
    const PanelPlacement placement{.tabs = focus.tabs,
                                   .is_collapsed = is_collapsed,
                                   .is_revealed = is_collapsed && context.view_state.panel_revealed,
                                   .has_log_table = focus.layers.log_table};
    if (is_collapsed && !placement.is_revealed) focus.tabs = focus.pointed_tabs();
    return {std::move(focus), placement};
}

VisiblePanels fitting_panels(VisiblePanels panels, const Style& style, const RunContent& context, float used_height) {
    LessonFocus& visible = panels.focus;
    const ImVec2 window = context.window.size;
    const float em = style.em;
    const int nodes = context.world.node_count();
    if (context.data.message != nullptr && visible.timeline) {
        const float height = window.y - used_height - plan_timeline(style, nodes, window.y).height;
        visible.timeline = has_space_for_message_card(style, context, {window.x, height});
    }
    if (has_space_for_everything(style, context)) return panels;

    const float timeline_height = plan_timeline(style, nodes, 0).height;
    float height_left = window.y - used_height - min_stage_height(nodes) * em;
    // On a phone the lesson's text refers to the stage, which is larger without the timeline.
    const bool phone = style.touch_size > 0 && side_panel_width(style, window.x) >= window.x;
    if (visible.timeline && !visible.points_at(Panel::Timeline)) {
        const bool lesson_needs_stage = (style.presenting || phone) && !context.policy.arranges_panels;
        visible.timeline =
            height_left >= timeline_height && !context.window.settings.panels_hidden && !lesson_needs_stage;
    }
    if (visible.timeline) height_left -= timeline_height;
    if (visible.request_box && !visible.points_at(Panel::Request)) {
        // A touch screen has no key that reveals the box.
        const bool is_required =
            context.view_state.request_revealed || (style.touch_size > 0 && context.lesson == nullptr);
        visible.request_box = height_left >= kRequestBoxHeight * em || is_required;
    }
    panels.placement.panel_and_request_box_fit =
        window.x - side_panel_width(style, window.x, visible.layers.log_table) >= min_request_box_width(style) + em;
    if (visible.side_panel() && !panels.placement.panel_and_request_box_fit && !visible.points_at(Panel::Request))
        visible.request_box = false;
    return panels;
}

} // namespace app
