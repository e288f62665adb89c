#include "app/play/ui/run_frame.h"

#include <imgui_internal.h>

#include <algorithm>
#include <cmath>

#include "app/framework/ui/widgets.h"
#include "app/play/text/unusual_settings_text.h"
#include "app/play/ui/run_notice.h"
#include "app/play/ui/shared/shortcuts.h"
#include "third_party/imgui/outlines.h"

namespace app {
namespace {

// Draws an outline inside the current ImGui window, because the lesson refers to it.
void draw_highlight(const Style& style) {
    const float inset = std::round(style.em * 0.25F);
    const ImVec2 min = ImGui::GetWindowPos();
    const ImVec2 size = ImGui::GetWindowSize();
    outlines::rect(*ImGui::GetWindowDrawList(), {min.x + inset, min.y + inset},
                   {min.x + size.x - inset, min.y + size.y - inset}, to_u32(style.theme.accent), style.em * 0.6F,
                   std::max(2.0F, style.em * 0.16F));
}

bool has_region(const RunLayout& layout, Region region) {
    switch (region) {
        case Region::LessonCard: return layout.lesson_card.has_value();
        case Region::SidePanel: return layout.side_panel.has_value();
        case Region::Branches: return layout.branches.has_value();
        case Region::Timeline: return layout.timeline.has_value();
        case Region::TimeBar: return layout.time_bar.has_value();
        case Region::Stage:
        case Region::TopBar: break;
    }
    return true;
}

// Moves `focused` as requested. Returns the region whose first control gets the keyboard focus in this frame, if any.
std::optional<Region> move_focus(const RunContext& context, const RunLayout& layout, std::optional<Region>& focused) {
    if (!context.view_state.keyboard_focus) focused.reset();
    if (context.requests.focus == FrameRequests::Focus::Unchanged) return std::nullopt;
    // Close open menus, or they would swallow the next key press.
    if (context.window.overlays.dialog == Dialog::None && !ImGui::GetCurrentContext()->OpenPopupStack.empty()) {
        ImGui::ClosePopupToLevel(0, false);
    }
    // Dear ImGui shows the navigation cursor only after it has moved, and puts it back on the last focused control when
    // that is drawn again.
    ImGui::SetNavCursorVisible(true);
    ImGui::GetCurrentContext()->NavId = 0;
    if (context.requests.focus == FrameRequests::Focus::Card) {
        focused = Region::LessonCard;
        return focused;
    }
    int next = focused ? static_cast<int>(*focused) + 1 : 0;
    while (!has_region(layout, static_cast<Region>(next % kRegionCount)))
        ++next;
    focused = static_cast<Region>(next % kRegionCount);
    return focused;
}

struct RegionStyle {
    const char* id;
    render::Color background = render::kNone;
    Edge edge = Edge::None;
    bool takes_focus = false;    // its first control gets the keyboard focus
    bool is_highlighted = false; // the lesson refers to it
};

// An ImGui child window for a region, while this object exists.
class RegionWindow {
  public:
    RegionWindow(const Style& style, const render::Rect& rect, const RegionStyle& region)
        : style_(style), region_(region) {
        ImGui::SetCursorPos({rect.x, rect.y});
        ImGui::PushStyleColor(ImGuiCol_ChildBg, to_u32(region.background));
        ImGui::BeginChild(region.id, {rect.width, rect.height}, ImGuiChildFlags_NavFlattened,
                          ImGuiWindowFlags_NoScrollbar | ImGuiWindowFlags_NoScrollWithMouse);
        ImGui::PopStyleColor();
        if (region.takes_focus) ImGui::SetKeyboardFocusHere();
    }
    RegionWindow(const RegionWindow&) = delete;
    RegionWindow& operator=(const RegionWindow&) = delete;
    ~RegionWindow() {
        if (region_.is_highlighted) draw_highlight(style_);
        draw_edge(style_, region_.edge);
        ImGui::EndChild();
    }

  private:
    const Style& style_;
    RegionStyle region_;
};

struct RunPainter {
    const Style& style;
    const RunContext& context;
    const RunLayout& layout;
    FrameMemory& memory;
    Actions& actions;
    std::optional<Region> focus_request;

    StageMemory stage_memory() const {
        return {memory.layout_caches.node_positions, memory.gesture, memory.stage_painter};
    }

    void draw_bars_above() const;
    void draw_unusual_settings() const;
    bool hides_request_box() const;
    void draw_stage(const SingleStagePlan& plan) const;
    void draw_stage(const ComparisonPlan& plan) const;
    void draw_side_panel() const;
    void draw_timeline_strips() const;
    void draw_lesson_card() const;
    void draw_time_bar() const;
};

void RunPainter::draw_bars_above() const {
    const render::Theme& theme = style.theme;
    if (const auto& bar = layout.keyboard_hint) {
        const RegionWindow window(style, bar->rect, {"###keyboard", theme.accent});
        keyboard_hint(style, bar->plan);
    }
    if (const auto& bar = layout.manual_mode_bar) {
        const RegionWindow window(style, bar->rect, {"###hand_bar", theme.accent});
        manual_mode_bar(style, bar->plan);
    }
    if (const auto& bar = layout.key_display) {
        const RegionWindow window(style, bar->rect, {"###pressed", theme.surface, Edge::Bottom});
        key_display(style, bar->plan, context.view_state);
    }
    if (const auto& bar = layout.scenario_hint) {
        const RegionWindow window(style, bar->rect, {"###look_for", theme.sunken, Edge::Bottom});
        scenario_hint(style, bar->plan, actions);
    }
}

void RunPainter::draw_unusual_settings() const {
    const bool is_covered_by_notice = !layout.notice.text.empty() && !notice_covers_bar(style, context.window.size);
    if (!context.policy.has_captions || is_covered_by_notice) return;
    auto labels = unusual_settings(context.world, style.catalog);
    if (layout.manual_mode) std::erase(labels, style.text("conditions.by_hand")); // the manual mode bar shows this
    unusual_settings_line(style, labels, layout.stage.rect.width);
}

// A prepared run needs no requests, so in a lecture the box waits until the lecturer reaches for it.
bool RunPainter::hides_request_box() const {
    const ImGuiIO& io = ImGui::GetIO();
    const bool has_moved = io.MouseDelta.x != 0 || io.MouseDelta.y != 0;
    const render::Rect window{0, 0, io.DisplaySize.x, io.DisplaySize.y}; // MainWindow moves a parked pointer out of it
    memory.is_pointer_in_use =
        window.contains({io.MousePos.x, io.MousePos.y}) && (memory.is_pointer_in_use || has_moved);
    memory.was_request_box_focused |= context.requests.focuses_request_box;
    const bool uses_keyboard = memory.was_request_box_focused || context.view_state.keyboard_focus || io.WantTextInput;
    return context.window.is_lecture_item && context.lesson == nullptr && style.touch_size <= 0 &&
           !memory.is_pointer_in_use && !uses_keyboard;
}

// The table of logs is a part of the stage's scene, so the stage's window includes the column that the table is in. The
// side panel lies on top of the rest of that column.
void RunPainter::draw_stage(const SingleStagePlan& plan) const {
    const render::Rect& rect = layout.stage.rect;
    const RegionWindow window(style, {rect.x, rect.y, plan.stage.size.x, rect.height},
                              {.id = "###stage", .takes_focus = focus_request == Region::Stage});
    draw_unusual_settings();
    ImGui::SetCursorPos({0, 0});
    memory.stage_corner = {rect.x, rect.y};
    memory.stage = stage(style, context, layout.focus, plan.stage, stage_memory(), actions);
    corner_buttons(style, context, memory.stage, plan.corner_button, actions);
    StageControlsPlan controls = plan.controls;
    if (hides_request_box()) {
        controls.request.reset(); // its space stays, so that the nodes do not move
        controls.hint_area = {};  // one hint is about the box
        memory.value = {};
    }
    if (controls.height > 0) {
        ImGui::SetCursorPos({0, plan.stage.size.y});
        stage_controls(style, context, controls, {memory.stage, memory.stage_corner, memory.value}, actions);
    }
    run_caption(style, context, plan.caption, actions);
}

void RunPainter::draw_stage(const ComparisonPlan& plan) const {
    const render::Rect& rect = layout.stage.rect;
    const RegionWindow window(style, rect, {.id = "###stage", .takes_focus = focus_request == Region::Stage});
    const float top_margin = rect.height - plan.size.y;
    ImGui::SetCursorPos({0, top_margin});
    memory.stage_corner = {rect.x, rect.y + top_margin + plan.header_height};
    memory.stage = comparison(style, context, plan, stage_memory(), memory.compared_node_positions, actions);
}

void RunPainter::draw_side_panel() const {
    const bool takes_focus = focus_request == Region::SidePanel;
    if (const auto& list = layout.next_events) {
        const RegionWindow window(style, list->rect, {"###hand_list", style.theme.surface, Edge::Left, takes_focus});
        next_events_list(style, list->plan, *layout.manual_mode, context.view_state, actions);
    }
    if (const auto& panel = layout.side_panel) {
        const RegionWindow window(style, panel->rect,
                                  {.id = "###panel",
                                   .background = style.theme.surface,
                                   .edge = Edge::Left,
                                   .takes_focus = takes_focus && !layout.next_events,
                                   .is_highlighted = !layout.focus.pointed_tabs().empty()});
        side_panel(style, context, panel->plan, memory.side, layout.focus.points_at(Panel::Inspector), actions);
    }
}

void RunPainter::draw_timeline_strips() const {
    if (const auto& strip = layout.branches) {
        const RegionWindow window(
            style, strip->rect,
            {.id = "###futures", .edge = Edge::Top, .takes_focus = focus_request == Region::Branches});
        memory.branches.show(style, context, strip->plan, actions);
    }
    if (const auto& strip = layout.timeline) {
        const RegionWindow window(style, strip->rect,
                                  {.id = "###timeline",
                                   .edge = Edge::Top,
                                   .takes_focus = focus_request == Region::Timeline,
                                   .is_highlighted = layout.focus.points_at(Panel::Timeline)});
        if (context.data.comparison != nullptr) {
            comparison_timelines(style, context, strip->plan, memory.timeline, actions);
        } else {
            timeline(style, context, memory.timeline, actions);
        }
    }
}

// The card chooses its focused control itself.
void RunPainter::draw_lesson_card() const {
    const auto& [plan, rect] = *layout.lesson_card;
    // A card directly below the stage needs no separator.
    const Edge top_edge = layout.side_panel || layout.timeline ? Edge::Top : Edge::None;
    if (plan.hands) {
        const RegionWindow window(
            style, rect, {"###hands_window", style.theme.surface, plan.is_beside_stage ? Edge::Left : top_edge});
        memory.hands_dialog.show(style, context, *plan.hands, actions);
    } else {
        const RegionWindow window(style, rect,
                                  {.id = "###lesson_card", .edge = plan.is_beside_stage ? Edge::None : top_edge});
        lesson_card(style, context, plan.card, focus_request == Region::LessonCard, actions);
    }
}

void RunPainter::draw_time_bar() const {
    const RegionWindow window(style, layout.time_bar->rect,
                              {.id = "###time_bar",
                               .background = style.theme.surface,
                               .edge = Edge::Top,
                               .takes_focus = focus_request == Region::TimeBar,
                               .is_highlighted = layout.focus.points_at(Panel::TopBar)});
    time_bar(style, context, layout.time_bar->plan, memory.overview, actions);
}

} // namespace

ScreenLayout draw_run(const Style& style, const RunContext& context, const RunLayout& layout, FrameMemory& memory,
                      Actions& actions) {
    const history::Identity& run = context.session.run().identity(0);
    if (memory.run != run) {
        memory.run = run;
        memory.gesture = {};
    }
    memory.value.rect = {};

    // Tab and screen readers follow the order in which the regions are drawn.
    const RunPainter painter{style,  context, layout,
                             memory, actions, move_focus(context, layout, memory.focused_region)};
    const bool is_card_beside_stage = layout.lesson_card && layout.lesson_card->plan.is_beside_stage;
    painter.draw_bars_above();
    std::visit([&](const auto& plan) { painter.draw_stage(plan); }, layout.stage.plan);
    painter.draw_side_panel();
    if (is_card_beside_stage) painter.draw_lesson_card();
    painter.draw_timeline_strips();
    if (layout.lesson_card && !is_card_beside_stage) painter.draw_lesson_card();
    if (layout.time_bar) painter.draw_time_bar();
    claim_tab_key(context.view_state, context.window.overlays);

    // The animation of the value ends if the request box was not drawn.
    if (memory.value.rect.width <= 0) memory.value = {};
    const NoticePlacement notice =
        place_notice(style, context, layout.notice, layout.stage.rect, memory.stage, memory.stage_corner);
    memory.needs_notice_margin = notice.needs_margin;
    return {notice.area, painter.focus_request == Region::TopBar, layout.notice};
}

} // namespace app
