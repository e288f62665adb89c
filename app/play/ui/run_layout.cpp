#include "app/play/ui/run_layout.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/play/session/play_overlays.h"
#include "app/play/text/trace_text.h"
#include "app/play/ui/responsive_layout.h"
#include "app/play/ui/run_notice.h"
#include "app/play/ui/shared/scene_view.h"
#include "app/play/ui/stage/message_card_buttons.h"
#include "raft/sim/capabilities.h"
#include "render/stage/cluster_logs.h"
#include "render/stage/message_card.h"
#include "render/stage/stage_scene.h"
#include "render/stage/violation_picture.h"

namespace app {
namespace {

// Returns the world whose possible next events manual mode offers. While the newest step is playing, this is the world
// after that step, because a click first finishes the step.
const sim::World& world_of_choices(const Session& session) {
    const StepPlayback* step = session.step();
    const bool leads_to_end = step != nullptr && step->span().max == session.history().known_until();
    return leads_to_end ? session.history().newest_world() : session.world();
}

// A strip is a region that has the window's width.
template <class... Plans>
float height_of_strips(const std::optional<Placed<Plans>>&... strips) {
    return ((strips ? strips->plan.height : 0) + ...);
}

// Places the strips one below the other, from `y` on. Returns where the last one ends.
template <class... Plans>
float stack_strips(float y, float width, std::optional<Placed<Plans>>&... strips) {
    const auto place = [&](auto& strip) {
        if (!strip) return;
        strip->rect = {0, y, width, strip->plan.height};
        y = strip->rect.bottom();
    };
    (place(strips), ...);
    return y;
}

// The column to the right of the nodes holds the table of logs, the caption of a violation and the side panel.
struct RightColumn {
    std::optional<SidePanelPlan> side_panel = {};
    ImVec2 table_with_card = {}; // the size of the table together with the card of a message; 0 if it is not here
    bool leaves_table_to_stage = false;
};

// The strips get their heights first. The stage and the right column then share the middle, which the strips leave.
class LayoutBuilder {
  public:
    LayoutBuilder(const Style& style, const RunContent& content, LayoutCaches& caches)
        : style_(style), content_(content), caches_(caches), size_(content.window.size) {}

    RunLayout build() &&;

  private:
    bool is_comparing() const { return content_.data.comparison != nullptr; }
    // Lesson files call the playback controls "top_bar".
    bool has_time_bar() const { return content_.policy.controls_time || content_.focus.points_at(Panel::TopBar); }
    bool has_log_table() const { return layout_.focus.layers.log_table && layout_.focus.layers.log_space; }
    bool is_card_beside_stage() const { return layout_.lesson_card && layout_.lesson_card->plan.is_beside_stage; }
    float height_of_fixed_strips() const;

    void plan_lesson_card(bool is_panel_revealed);
    void plan_bars_above();
    std::optional<TimelinePlan> plan_timeline_strip() const;
    void plan_strips_below(bool is_timeline_closed);
    render::Rect place_strips();

    float log_panel_height(float column_height) const;
    float violation_panel_height(ImVec2 below_table) const;
    RightColumn plan_right_column(const render::Rect& middle);
    void make_space_for_message_card(RightColumn& column, const render::Rect& middle);
    bool make_space_for_code(RightColumn& column, const render::Rect& middle, const render::View& view);
    void place_middle(const render::Rect& middle);
    void place_side_panel(const SidePanelPlan& plan, render::Rect rect);
    void place_stage(const render::Rect& rect, ImVec2 log_panel_size, float violation_height);

    const Style& style_;
    const RunContent& content_;
    LayoutCaches& caches_;
    ImVec2 size_; // of the window
    RunLayout layout_;
};

// --- The strips ---

// Returns the height of the top bar, the time bar and the lesson card, which never give way.
float LayoutBuilder::height_of_fixed_strips() const {
    const float card = is_card_beside_stage() ? 0 : height_of_strips(layout_.lesson_card);
    return content_.window.top_bar_height + card + (has_time_bar() ? plan_time_bar(style_, false, false).height : 0);
}

// The lesson card goes below the stage, or beside it if the window is short and wide. Three columns do not fit, so it
// moves below the stage when the user opens the side panel.
void LayoutBuilder::plan_lesson_card(bool is_panel_revealed) {
    constexpr float kMaxHeight = 27; // em
    constexpr float kMinAspectRatio = 1.7F;
    constexpr float kWidthFraction = 0.42F; // of the window's width
    const bool is_beside = !content_.policy.arranges_panels && !is_panel_revealed && size_.y < kMaxHeight * style_.em &&
                           size_.x > kMinAspectRatio * size_.y;
    CardSpace space{size_.x, size_.y};
    if (is_beside) space = {std::round(kWidthFraction * size_.x), size_.y - height_of_fixed_strips(), true};
    LessonRegionPlan plan{.is_beside_stage = is_beside, .card = caches_.lesson_card.plan(style_, content_, space)};
    if (content_.window.overlays.dialog == PlayDialog::ShowOfHands && content_.lesson->is_asking())
        plan.hands = HandsDialog::plan(style_, content_, space, plan.card);
    plan.height = plan.hands ? plan.hands->height : plan.card.height;
    const render::Rect rect{size_.x - space.width, 0, space.width, plan.height};
    layout_.lesson_card = {std::move(plan), rect};
}

void LayoutBuilder::plan_bars_above() {
    constexpr float kMinHeightForHint = 40; // em; a shorter window omits the scenario's hint
    if (content_.view_state.keyboard_focus) layout_.keyboard_hint = {plan_keyboard_hint(style_, size_.x)};
    if (layout_.manual_mode) {
        layout_.manual_mode_bar = {
            plan_manual_mode_bar(style_, *layout_.manual_mode, world_of_choices(content_.session), size_.x)};
    }
    if (content_.window.settings.pressed_keys) layout_.key_display = {plan_key_display(style_)};

    // The hint gives way to other bars, and to a comparison.
    if (is_comparing() || layout_.keyboard_hint || layout_.manual_mode_bar || layout_.key_display) return;
    // While presenting, the nodes need the hint's space, and the lecturer says what to look for.
    const bool has_space_for_hint = !style_.presenting && size_.y > style_.em * kMinHeightForHint;
    std::string hint(has_space_for_hint ? content_.scenario_hint : "");
    if (!sim::Capabilities(content_.world).can_simulate() && !content_.view_state.hint_closed) {
        hint = trace_notes_text(content_.world, content_.session.history().verdict(), style_.catalog);
    }
    if (!hint.empty()) layout_.scenario_hint = {plan_scenario_hint(style_, hint, size_.x)};
}

// The height includes that of the list of branches.
std::optional<TimelinePlan> LayoutBuilder::plan_timeline_strip() const {
    constexpr float kPhoneSize = 42; // em; on a phone, two stages need all the space
    const bool is_users_comparison = is_comparing() && content_.policy.has_branches;
    if (!layout_.focus.timeline && !is_users_comparison) return std::nullopt;
    if (is_comparing() && (content_.window.settings.panels_hidden || size_.x < kPhoneSize * style_.em))
        return std::nullopt;
    const int nodes = content_.world.node_count();
    const float bars =
        height_of_strips(layout_.keyboard_hint, layout_.manual_mode_bar, layout_.key_display, layout_.scenario_hint);
    TimelinePlan plan = is_comparing()
                            ? plan_comparison_timelines(style_, nodes, size_.y - bars - height_of_fixed_strips())
                            : plan_timeline(style_, nodes, size_.y);
    if (plan.height <= 0) return std::nullopt;
    // While presenting, the lanes have their minimum height, so reserve space for branches that may be created.
    if (style_.presenting && !is_comparing() && content_.policy.has_branches)
        plan.height += branch_buttons_height(style_);
    plan.height += filter_height(style_, content_.view_state);
    return plan;
}

// `is_timeline_closed`: the timeline would fit, but the user has closed it.
void LayoutBuilder::plan_strips_below(bool is_timeline_closed) {
    std::optional<TimelinePlan> timeline = plan_timeline_strip();
    if (timeline && !is_comparing() && content_.policy.has_branches) {
        // The list of branches takes its space from the timeline, so that a new branch does not move the stage.
        const float spare = timeline->height - filter_height(style_, content_.view_state) -
                            plan_timeline(style_, content_.world.node_count(), 0).height;
        if (std::optional<BranchStripPlan> branches = plan_branch_strip(style_, content_, spare)) {
            timeline->height -= branches->height;
            layout_.branches = {std::move(*branches)};
        }
    }
    if (timeline) layout_.timeline = {*timeline};
    if (!has_time_bar()) return;
    const bool offers_timeline = !is_comparing() && content_.policy.arranges_panels && (is_timeline_closed || timeline);
    layout_.time_bar = {plan_time_bar(style_, offers_timeline, timeline.has_value())};
}

// Gives the strips and the lesson card their rectangles, and returns the middle.
render::Rect LayoutBuilder::place_strips() {
    const float top = stack_strips(content_.window.top_bar_height, size_.x, layout_.keyboard_hint,
                                   layout_.manual_mode_bar, layout_.key_display, layout_.scenario_hint);
    const float card_height = is_card_beside_stage() ? 0 : height_of_strips(layout_.lesson_card);
    const float bottom = size_.y - height_of_strips(layout_.branches, layout_.timeline, layout_.time_bar) - card_height;
    const float card_top = stack_strips(bottom, size_.x, layout_.branches, layout_.timeline);
    stack_strips(card_top + card_height, size_.x, layout_.time_bar);
    if (layout_.lesson_card) layout_.lesson_card->rect.y = is_card_beside_stage() ? top : card_top;
    const float width = is_card_beside_stage() ? layout_.lesson_card->rect.x : size_.x;
    return {0, top, width, std::max(1.0F, bottom - top)};
}

// --- The middle ---

// Returns the height of the table of logs above the side panel, or 0 if the column is too short for both. It is
// the same for all tabs, so that a tab does not move away when it is clicked.
float LayoutBuilder::log_panel_height(float column_height) const {
    // In em. The pitch is the distance from one row to the next. The rows grow beyond the usual pitch only if the side
    // panel keeps its preferred height.
    constexpr float kMinSidePanelHeight = 12;
    constexpr float kPreferredSidePanelHeight = 25;
    constexpr float kUsualPitch = 2;
    constexpr float kMaxPitch = 3.1F;
    const auto height_with = [&](float pitch) {
        return render::cluster_logs_height(content_.world.node_count(), pitch, style_.em) +
               2 * render::kLogPanelMargin * style_.em;
    };
    constexpr float kMaxFractionOfColumn = 0.56F;
    const float available =
        std::min(kMaxFractionOfColumn * column_height, column_height - kMinSidePanelHeight * style_.em);
    if (available < height_with(render::kTightRowPitch) - 2 * style_.em) return 0;
    // Manual mode adds its list of next events to the column.
    const float spare = layout_.manual_mode ? 0 : column_height - kPreferredSidePanelHeight * style_.em;
    return std::floor(std::min(available, std::clamp(spare, height_with(kUsualPitch), height_with(kMaxPitch))));
}

// Returns the height of a violation's caption between the table and the side panel, or 0 if it has no place there.
float LayoutBuilder::violation_panel_height(ImVec2 below_table) const {
    constexpr float kMinRemainingHeight = 6; // em; for the tabs and one event
    if (content_.data.violation.facts.empty()) return 0;
    render::View view = view_of(style_, content_.view_state, content_.session.speed());
    view.violation = content_.data.violation;
    const float height = std::ceil(render::violation_height(view, below_table.x));
    return below_table.y - height >= kMinRemainingHeight * style_.em ? height : 0;
}

RightColumn LayoutBuilder::plan_right_column(const render::Rect& middle) {
    constexpr float kMinWidthBesideCard = 15; // em; three columns of numbers
    RightColumn column;
    if (layout_.focus.side_panel()) {
        const float width = is_card_beside_stage()
                                ? std::max(std::round(middle.width / 2), kMinWidthBesideCard * style_.em)
                                : side_panel_width(style_, size_.x, has_log_table());
        column.side_panel = plan_side_panel(style_, layout_.focus.tabs, content_, width, layout_.panels);
    }
    if (content_.data.message_card != nullptr) make_space_for_message_card(column, middle);
    return column;
}

// The table and the card share the right column, and the side panel gets what they leave. In a window that is too small
// for such a column, they take the space of the side panel and the request box, and share the stage with the nodes.
void LayoutBuilder::make_space_for_message_card(RightColumn& column, const render::Rect& middle) {
    // In em.
    constexpr float kMinSidePanelHeight = 10;
    constexpr float kMinCodeHeight = 24;
    constexpr float kPitchAboveSidePanel = 2.4F;
    // A lesson's own card must not hide a panel that the lesson or the user wants to see.
    const bool is_opened_by_user = content_.data.message != nullptr;
    if (!is_opened_by_user && !column.side_panel) return;

    render::View view = view_of(style_, content_.view_state, content_.session.speed());
    add_message_card(view, content_);
    const int nodes = content_.world.node_count();
    const bool is_side_beside = column.side_panel && column.side_panel->width < size_.x;
    const float width = is_side_beside ? column.side_panel->width
                                       : render::table_width_beside_ring({middle.width, middle.height}, style_.em);
    const bool has_column = width > 0 && render::fits_card_column(view, nodes, {width, middle.height});
    const float height = std::ceil(render::card_column_height(view, nodes, width, kPitchAboveSidePanel));
    const float max_height = middle.height - kMinSidePanelHeight * style_.em;
    const bool has_space_for_panel = has_column && height <= max_height;
    const bool shows_code = is_opened_by_user && is_side_beside && column.side_panel->current_tab == Tab::Code;
    if (shows_code && middle.height - height < kMinCodeHeight * style_.em &&
        make_space_for_code(column, middle, view)) {
        layout_.panels.card_hides_panel = !has_space_for_panel; // with any other tab
        return;
    }
    if (has_space_for_panel && is_side_beside) {
        // In a tall window, the table keeps its size when the card opens.
        const float with_usual_table =
            std::ceil(log_panel_height(middle.height) + render::message_card_height(view, width));
        column.table_with_card = {width, std::max(height, std::min(with_usual_table, max_height))};
        return;
    }
    if (!is_opened_by_user) return;
    if (has_column) column.table_with_card = {width, middle.height};
    layout_.panels.card_hides_panel = !has_space_for_panel || column.side_panel.has_value();
    layout_.panels.card_hides_request_box = !has_column;
    column.side_panel.reset();
}

// The Code tab shows the handler of the open message, so it gets the whole column, and the table and the card move to
// the stage. Returns false if they do not fit there.
bool LayoutBuilder::make_space_for_code(RightColumn& column, const render::Rect& middle, const render::View& view) {
    constexpr float kControlsHeight = 9; // em; of the request box and the caption
    const int nodes = content_.world.node_count();
    const float width = side_panel_width(style_, size_.x, /*has_log_table=*/false);
    if (!render::fits_card_column(view, nodes, {middle.width - width, middle.height})) return false;
    column.side_panel = plan_side_panel(style_, layout_.focus.tabs, content_, width, layout_.panels);
    column.leaves_table_to_stage = true;
    const render::Point above_controls{middle.width - width, middle.height - kControlsHeight * style_.em};
    const float card_width = render::table_width_beside_ring(above_controls, style_.em);
    layout_.panels.card_hides_request_box =
        card_width <= 0 ||
        above_controls.y < render::card_column_height(view, nodes, card_width, render::kTightRowPitch);
    return true;
}

void LayoutBuilder::place_middle(const render::Rect& middle) {
    if (is_comparing()) {
        const float margin = notice_margin(style_, content_, layout_.notice, middle);
        layout_.stage = {plan_comparison(style_, content_, layout_.focus, {middle.width, middle.height}, margin),
                         middle};
        return;
    }
    const RightColumn column = plan_right_column(middle);
    const std::optional<SidePanelPlan>& side = column.side_panel;
    if (side && side->width >= size_.x) { // the side panel goes below the stage, as on a phone
        const float height = std::round((side->current_tab == Tab::Why ? 0.42F : 0.5F) * middle.height);
        place_stage({0, middle.y, middle.width, height}, {}, 0);
        place_side_panel(*side, {0, middle.y + height, size_.x, middle.height - height});
        return;
    }
    const float width = side ? side->width : column.table_with_card.x;
    const render::Rect stage{0, middle.y, std::max(1.0F, middle.width - width), middle.height};
    float logs_height = column.table_with_card.y;
    if (logs_height <= 0 && width > 0 && has_log_table() && !column.leaves_table_to_stage)
        logs_height = log_panel_height(middle.height);
    const float violation_height = logs_height > 0 ? violation_panel_height({width, middle.height - logs_height}) : 0;
    place_stage(stage, {logs_height > 0 ? width : 0, logs_height}, violation_height);
    const float above_side = logs_height + violation_height;
    if (side) place_side_panel(*side, {stage.width, middle.y + above_side, width, middle.height - above_side});
}

// In manual mode, the list of possible next events is above the side panel.
void LayoutBuilder::place_side_panel(const SidePanelPlan& plan, render::Rect rect) {
    constexpr float kMaxNextEventsFraction = 0.45F; // of the height
    if (layout_.manual_mode) {
        NextEventsPlan list = plan_next_events_list(style_, *layout_.manual_mode, world_of_choices(content_.session),
                                                    kMaxNextEventsFraction * rect.height);
        const float height = list.height;
        layout_.next_events = {std::move(list), {rect.x, rect.y, rect.width, height}};
        rect = {rect.x, rect.y + height, rect.width, std::max(1.0F, rect.height - height)};
    }
    layout_.side_panel = {plan, rect};
}

void LayoutBuilder::place_stage(const render::Rect& rect, ImVec2 log_panel_size, float violation_height) {
    SingleStagePlan plan;
    if (!layout_.panels.card_hides_request_box) {
        const ImVec2 size{rect.width, rect.height};
        plan.controls = plan_stage_controls(style_, content_, size, layout_.focus.request_box);
        if (content_.data.caption != nullptr) plan.caption = plan_run_caption(style_, size, plan.controls);
    }
    // The line of unusual settings shares its space with notices. The space is always reserved, so that a partition
    // does not move the stage.
    const float top_margin =
        std::max({content_.policy.has_captions ? unusual_settings_height(style_) : 0,
                  reserved_notice_height(style_, content_), notice_margin(style_, content_, layout_.notice, rect)});
    const ImVec2 size{rect.width, std::max(1.0F, rect.height - plan.controls.height - plan.caption.height)};
    plan.stage = plan_stage(style_, content_, layout_.focus, {size, top_margin, log_panel_size, violation_height});
    if (plan.stage.areas.has_ring()) {
        const render::View view = view_for_layout(style_, content_, layout_.focus);
        plan.corner_button = plan_corner_button(
            style_, content_, render::ring_layout(content_.world, view, plan.stage.areas, caches_.node_positions));
    }
    layout_.panels.offers_next_item =
        plan.corner_button && plan.corner_button->kind == CornerButtonPlan::Kind::NextItem;
    layout_.stage = {std::move(plan), rect};
}

RunLayout LayoutBuilder::build() && {
    layout_.notice = run_notice(style_, content_);
    if (content_.policy.controls_cluster)
        layout_.manual_mode = manual_mode_of(content_.session, world_of_choices(content_.session), content_.view_state);

    VisiblePanels requested = requested_panels(style_, content_);
    if (content_.lesson != nullptr) plan_lesson_card(requested.placement.is_revealed);
    VisiblePanels fitting = fitting_panels(requested, style_, content_, height_of_fixed_strips());
    const bool is_timeline_closed =
        fitting.focus.timeline && content_.policy.arranges_panels && !content_.window.settings.timeline;
    if (is_timeline_closed) { // the request box may fit in its place
        requested.focus.timeline = false;
        fitting = fitting_panels(requested, style_, content_, height_of_fixed_strips());
    }
    layout_.focus = std::move(fitting.focus);
    layout_.panels = fitting.placement;
    // A card beside the stage leaves space for the side panel only if the lesson refers to it.
    if (is_card_beside_stage() && layout_.focus.pointed_tabs().empty()) layout_.focus.tabs = {};

    plan_bars_above();
    plan_strips_below(is_timeline_closed);
    place_middle(place_strips());
    return std::move(layout_);
}

} // namespace

RunLayout lay_out_run(const Style& style, const RunContent& content, LayoutCaches& caches) {
    const TextStyle text_style(style, kNormal);
    return LayoutBuilder(style, content, caches).build();
}

} // namespace app
