#include "app/play/ui/run_layout.h"

#include <imgui_internal.h>

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>
#include <vector>

#include "app/play/commands/step_commands.h"
#include "app/play/lesson/lesson_focus.h"
#include "app/play/text/trace_text.h"
#include "app/play/text/unusual_settings_text.h"
#include "app/play/ui/notice_placement.h"
#include "app/play/ui/notices.h"
#include "app/play/ui/responsive_layout.h"
#include "app/play/ui/shared/scene_view.h"
#include "app/play/ui/shared/shortcuts.h"
#include "app/play/ui/side_panel/next_events_list.h"
#include "app/play/ui/stage/banners.h"
#include "app/play/ui/stage/comparison_view.h"
#include "app/play/ui/stage/corner_buttons.h"
#include "app/play/ui/stage/message_card_buttons.h"
#include "app/play/ui/stage/run_caption.h"
#include "app/play/ui/stage/stage.h"
#include "app/play/ui/stage/stage_controls.h"
#include "app/play/ui/status_bars.h"
#include "app/play/ui/timeline/time_bar.h"
#include "app/play/ui/timeline/timeline_panel.h"
#include "raft/sim/capabilities.h"
#include "render/stage/cluster_logs.h"
#include "render/stage/message_card.h"
#include "render/stage/stage_scene.h"
#include "render/stage/violation_picture.h"

namespace app {
namespace {

constexpr float kMinHeightForHint = 40;         // em; a shorter window omits the scenario's hint
constexpr float kMaxNextEventsFraction = 0.45F; // of the side panel's height
constexpr ImGuiWindowFlags kNoScrolling = ImGuiWindowFlags_NoScrollbar | ImGuiWindowFlags_NoScrollWithMouse;

render::Camera camera_at_node(raft::NodeId node) {
    const raft::NodeSet nodes{node};
    return {.from = nodes, .to = nodes, .progress = 1};
}

// Returns the world whose possible next events manual mode offers. While the newest step is playing, this is the world
// after that step, because a click first finishes the step.
const sim::World& world_of_choices(const Session& session) {
    const StepPlayback* step = session.step();
    const bool leads_to_end = step != nullptr && step->span().max == session.history().known_until();
    return leads_to_end ? session.history().newest_world() : session.world();
}

class RunLayout {
  public:
    RunLayout(const Style& style, const RunContext& context, FrameMemory& memory, Actions& actions)
        : style_(style), context_(context), memory_(memory), actions_(actions), size_(ImGui::GetIO().DisplaySize) {}

    ScreenLayout draw();

  private:
    // Lesson files call the playback controls "top_bar".
    bool has_time_bar() const { return context_.policy.controls_time || focus_.points_at(Panel::TopBar); }
    bool has_log_table() const { return focus_.layers.log_table && focus_.layers.log_space; }

    // Returns the height of the top bar, the lesson card and the time bar. It is valid only before lay_out_below(),
    // which adds more strips.
    float used_height() const {
        return top_ + height_of(below_) + (has_time_bar() ? plan_time_bar(style_, false, false).height : 0);
    }
    void lay_out();
    void lay_out_card();
    void lay_out_above();
    void lay_out_below();
    void lay_out_side_panel();
    void lay_out_message_card();
    std::optional<TimelinePlan> timeline_plan(float available_height) const;
    std::optional<Region> next_focused_region();
    bool has_region(Region region) const;

    void begin_region(const char* id, const render::Rect& rect, render::Color background, std::optional<Region> region);
    void end_region(Edge edge, bool highlighted);
    render::Rect draw_strip(const Strip& strip, float y);
    float log_panel_height(float column_height) const;
    float violation_panel_height(ImVec2 below_table) const;
    void draw_stage(const render::Rect& rect, ImVec2 log_panel_size, float violation_height);
    float draw_unusual_settings(float width);
    void draw_side_panel(const render::Rect& rect);

    void draw_middle(float top, float height);

    const Style& style_;
    const RunContext& context_;
    FrameMemory& memory_;
    Actions& actions_;
    ImVec2 size_;
    float top_ = ImGui::GetCursorPosY(); // below the top bar
    LessonFocus focus_;

    std::optional<ManualMode> manual_mode_;
    std::vector<Strip> above_;
    std::vector<Strip> below_;
    std::optional<Strip> card_beside_stage_; // the lesson card, if it is beside the stage
    std::optional<SidePanelPlan> side_;
    std::optional<ComparisonPlan> comparison_;
    ImVec2 card_column_; // the size of the table of logs with the card of a message; 0 if the stage arranges them
    bool timeline_closed_ = false; // by the user
    std::optional<Region> focus_request_;
    render::Rect notice_area_;
};

// Lays out the bars above the stage, from top to bottom.
void RunLayout::lay_out_above() {
    const render::Theme& theme = style_.theme;
    const float width = size_.x;
    if (context_.view_state.keyboard_focus) {
        above_.push_back(make_strip("###keyboard", plan_keyboard_hint(style_, width), theme.accent, Edge::None,
                                    [this](const auto& plan) { keyboard_hint(style_, plan); }));
    }
    if (manual_mode_) {
        above_.push_back(make_strip(
            "###hand_bar", plan_manual_mode_bar(style_, *manual_mode_, world_of_choices(context_.session), width),
            theme.accent, Edge::None, [this](const auto& plan) { manual_mode_bar(style_, plan); }));
    }
    if (context_.window.settings.pressed_keys) {
        above_.push_back(make_strip("###pressed", plan_key_display(style_), theme.surface, Edge::Bottom,
                                    [this](const auto& plan) { key_display(style_, plan, context_.view_state); }));
    }
    // The hint gives way to other bars, and to a comparison.
    if (comparison_ || !above_.empty()) return;
    // While presenting, the nodes need the hint's space, and the lecturer says what to look for.
    const bool has_space_for_hint = !style_.presenting && size_.y > style_.em * kMinHeightForHint;
    std::string hint(has_space_for_hint ? context_.scenario_hint : "");
    if (!sim::Capabilities(context_.world).can_simulate() && !context_.view_state.hint_closed) {
        hint = trace_notes_text(context_.world, context_.session.history().verdict(), style_.catalog);
    }
    if (!hint.empty()) {
        above_.push_back(make_strip("###look_for", plan_scenario_hint(style_, hint, width), theme.sunken, Edge::Bottom,
                                    [this](const auto& plan) { scenario_hint(style_, plan, actions_); }));
    }
}

// `available_height` is the window's height without the bars and the lesson card.
std::optional<TimelinePlan> RunLayout::timeline_plan(float available_height) const {
    const int nodes = context_.world.node_count();
    const bool is_users_comparison = comparison_ && context_.policy.has_branches;
    if (!focus_.timeline && !is_users_comparison) return std::nullopt;
    constexpr float kPhoneSize = 42; // em; on a phone, two stages need all the space
    if (comparison_ && (context_.window.settings.panels_hidden || size_.x < kPhoneSize * style_.em))
        return std::nullopt;
    TimelinePlan plan = comparison_ ? plan_comparison_timelines(style_, nodes, available_height)
                                    : plan_timeline(style_, nodes, size_.y);
    if (plan.height <= 0) return std::nullopt;
    // While presenting, the lanes have their minimum height, so reserve space for branches that may be created.
    if (style_.presenting && !comparison_ && context_.policy.has_branches) plan.height += branch_buttons_height(style_);
    plan.height += filter_height(style_, context_.view_state);
    return plan;
}

// Lays out the strips below the stage, from top to bottom. The lesson card has already been added.
void RunLayout::lay_out_below() {
    const float available_height = size_.y - height_of(above_) - used_height();
    std::optional<TimelinePlan> timeline_plan = this->timeline_plan(available_height);
    std::vector<Strip> strips;
    if (timeline_plan && !comparison_ && context_.policy.has_branches) {
        // The list of branches takes its space from the timeline, so that a new branch does not move the stage.
        const int nodes = context_.world.node_count();
        const float spare =
            timeline_plan->height - filter_height(style_, context_.view_state) - plan_timeline(style_, nodes, 0).height;
        if (const auto plan = plan_branch_strip(style_, context_, spare)) {
            timeline_plan->height -= plan->height;
            strips.push_back(make_strip("###futures", *plan, render::kNone, Edge::Top, [this](const auto& branches) {
                memory_.branches.show(style_, context_, branches, actions_);
            }));
            strips.back().region = Region::Branches;
        }
    }
    if (timeline_plan) {
        strips.push_back(make_strip("###timeline", *timeline_plan, render::kNone, Edge::Top, [this](const auto& plan) {
            if (comparison_) {
                comparison_timelines(style_, context_, plan, memory_.timeline, actions_);
            } else {
                timeline(style_, context_, memory_.timeline, actions_);
            }
        }));
        strips.back().region = Region::Timeline;
        strips.back().highlighted = focus_.points_at(Panel::Timeline);
    }
    if (has_time_bar()) {
        const bool offers_timeline =
            !comparison_ && context_.policy.arranges_panels && (timeline_closed_ || timeline_plan);
        below_.push_back(make_strip(
            "###time_bar", plan_time_bar(style_, offers_timeline, timeline_plan.has_value()), style_.theme.surface,
            Edge::Top, [this](const auto& plan) { time_bar(style_, context_, plan, memory_.overview, actions_); }));
        below_.back().region = Region::TimeBar;
        below_.back().highlighted = focus_.points_at(Panel::TopBar);
    }
    below_.insert(below_.begin(), strips.begin(), strips.end());
}

// Lays out the lesson card below the stage, or beside it if the window is short and wide.
void RunLayout::lay_out_card() {
    constexpr float kMaxHeight = 27; // em
    constexpr float kMinAspectRatio = 1.7F;
    constexpr float kWidthFraction = 0.42F; // of the window's width
    const bool beside = !context_.policy.arranges_panels && !context_.view_state.panel_revealed &&
                        size_.y < kMaxHeight * style_.em && size_.x > kMinAspectRatio * size_.y;
    CardSpace space{size_.x, size_.y};
    if (beside) space = {std::round(kWidthFraction * size_.x), size_.y - used_height(), true};
    const LessonCardPlan card_plan = memory_.lesson_card.plan(style_, context_, space);
    Strip card = make_strip("###lesson_card", card_plan, render::kNone, beside ? Edge::None : Edge::Top,
                            [this](const auto& plan) {
                                lesson_card(style_, context_, plan, focus_request_ == Region::LessonCard, actions_);
                            });
    if (context_.window.overlays.dialog == Dialog::ShowOfHands && context_.lesson->is_asking()) {
        card = make_strip("###hands_window", memory_.hands_dialog.plan(style_, context_, space, card_plan),
                          style_.theme.surface, beside ? Edge::Left : Edge::Top,
                          [this](const auto& plan) { memory_.hands_dialog.show(style_, context_, plan, actions_); });
    }
    card.region = Region::LessonCard;
    if (beside) {
        card.width = space.width;
        card_beside_stage_ = std::move(card);
    } else {
        below_.push_back(std::move(card));
    }
}

void RunLayout::lay_out_side_panel() {
    constexpr float kMinWidthBesideCard = 15; // em; three columns of numbers
    const float remaining_width = card_beside_stage_ ? size_.x - card_beside_stage_->width : size_.x;
    const float width = card_beside_stage_ ? std::max(std::round(remaining_width / 2), kMinWidthBesideCard * style_.em)
                                           : side_panel_width(style_, size_.x, has_log_table());
    side_ = plan_side_panel(style_, focus_.tabs, context_, width,
                            !context_.policy.arranges_panels && !context_.view_state.panel_revealed);
}

// The table and the card share the right column, and the side panel gets what they leave. In a window that is too small
// for such a column, they take the space of everything but the bars.
void RunLayout::lay_out_message_card() {
    // In em.
    constexpr float kMinSidePanelHeight = 10;
    constexpr float kPitchAboveSidePanel = 2.4F;
    render::View view = view_of(style_, context_.view_state, context_.session.speed());
    add_message_card(view, context_);
    const int nodes = context_.world.node_count();
    const render::Point middle{size_.x - (card_beside_stage_ ? card_beside_stage_->width : 0),
                               size_.y - top_ - height_of(above_) - height_of(below_)};
    // A lesson's own card must not hide a panel that the lesson or the user wants to see.
    const bool is_opened_by_user = context_.data.message != nullptr;
    if (!is_opened_by_user && !side_) return;
    const bool is_side_beside = side_ && side_->width < size_.x;
    const float width = is_side_beside ? side_->width : render::table_width_beside_ring(middle, style_.em);
    const bool has_column = width > 0 && render::fits_card_column(view, nodes, {width, middle.y});
    const float height = std::ceil(render::card_column_height(view, nodes, width, kPitchAboveSidePanel));
    const bool has_space_for_panel = has_column && middle.y - height >= kMinSidePanelHeight * style_.em;
    if (has_space_for_panel && is_side_beside) {
        // In a tall window, the table keeps its size when the card opens.
        const float with_usual_table = std::ceil(log_panel_height(middle.y) + render::message_card_height(view, width));
        card_column_ = {width,
                        std::max(height, std::min(with_usual_table, middle.y - kMinSidePanelHeight * style_.em))};
        return;
    }
    if (!is_opened_by_user) return;
    if (has_column) card_column_ = {width, middle.y};
    memory_.card_hides_panel = !has_space_for_panel || side_.has_value();
    memory_.card_fills_stage = !has_column;
    side_.reset();
}

void RunLayout::lay_out() {
    focus_ = context_.lesson == nullptr ? LessonFocus{} : focus_of(*context_.lesson, context_.world);
    focus_.layers.log_table =
        context_.view_state.log_table.value_or(focus_.layers.log_table) || context_.data.message_card != nullptr;
    memory_.shows_log_table = focus_.layers.log_table;
    if (context_.view_state.zoomed_node) focus_.camera = camera_at_node(*context_.view_state.zoomed_node);
    if (!style_.reduced_motion)
        focus_.camera = advance_camera(memory_.camera, focus_.camera.to, context_.window.seconds);
    memory_.camera = focus_.camera;
    // A lesson makes the moves itself.
    if (context_.policy.controls_cluster)
        manual_mode_ = manual_mode_of(context_.session, world_of_choices(context_.session), context_.view_state);
    if (context_.lesson != nullptr) {
        lay_out_card();
    }
    ResponsiveLayout layout = responsive_layout(focus_, style_, context_, size_, used_height());
    // In a lesson, the lesson decides whether the timeline is visible.
    timeline_closed_ = layout.focus.timeline && context_.policy.arranges_panels && !context_.window.settings.timeline;
    if (timeline_closed_) {
        focus_.timeline = false;
        layout = responsive_layout(focus_, style_, context_, size_, used_height());
    }
    focus_ = std::move(layout.focus);
    // Three columns do not fit, so the side panel is hidden unless the lesson refers to it. If the user opens it, the
    // card moves below the stage.
    if (card_beside_stage_ && focus_.pointed_tabs().empty()) focus_.tabs = {};
    memory_.tabs = layout.tabs;
    memory_.panel_collapsible = layout.panel_collapsible;
    memory_.panel_and_request_box_fit = layout.panel_and_request_box_fit;

    // The bars must know that there is a comparison, but its plan depends on their height. So it starts as an empty
    // plan.
    if (context_.data.comparison != nullptr) comparison_.emplace();
    lay_out_above();
    lay_out_below();
    if (comparison_) {
        const float available_height = size_.y - top_ - height_of(above_) - height_of(below_);
        comparison_ = plan_comparison(style_, *context_.data.comparison, {size_.x, available_height});
    } else if (focus_.side_panel()) {
        lay_out_side_panel();
    }
    if (context_.data.message_card != nullptr && !comparison_) lay_out_message_card();
    // A card directly below the stage needs no separator.
    const bool card_alone =
        context_.lesson != nullptr && !card_beside_stage_ && !side_ && !has_region(Region::Timeline);
    if (card_alone) below_.front().edge = Edge::None;
}

bool RunLayout::has_region(Region region) const {
    if (region == Region::Stage || region == Region::TopBar) return true;
    if (region == Region::SidePanel && side_) return true;
    if (region == Region::LessonCard && card_beside_stage_) return true;
    const auto matches = [region](const Strip& strip) { return strip.region == region; };
    return std::ranges::any_of(above_, matches) || std::ranges::any_of(below_, matches);
}

// Returns the region whose first control gets the keyboard focus in this frame, or nullopt if the focus does not move.
std::optional<Region> RunLayout::next_focused_region() {
    const ViewState& view_state = context_.view_state;
    std::optional<Region>& focused = memory_.focused_region;
    if (!view_state.keyboard_focus) focused.reset();
    if (view_state.focus == ViewState::Focus::Unchanged) return std::nullopt;
    // Close open menus, or they would swallow the next key press.
    if (context_.window.overlays.dialog == Dialog::None && !ImGui::GetCurrentContext()->OpenPopupStack.empty()) {
        ImGui::ClosePopupToLevel(0, false);
    }
    // Dear ImGui shows the navigation cursor only after it has moved, and puts it back on the last focused control when
    // that is drawn again.
    ImGui::SetNavCursorVisible(true);
    ImGui::GetCurrentContext()->NavId = 0;
    if (view_state.focus == ViewState::Focus::Card) {
        focused = Region::LessonCard;
        return focused;
    }
    int next = focused ? static_cast<int>(*focused) + 1 : 0;
    while (!has_region(static_cast<Region>(next % kRegionCount)))
        ++next;
    focused = static_cast<Region>(next % kRegionCount);
    return focused;
}

void RunLayout::begin_region(const char* id, const render::Rect& rect, render::Color background,
                             std::optional<Region> region) {
    ImGui::SetCursorPos({rect.x, rect.y});
    ImGui::PushStyleColor(ImGuiCol_ChildBg, to_u32(background));
    ImGui::BeginChild(id, {rect.width, rect.height}, ImGuiChildFlags_NavFlattened, kNoScrolling);
    ImGui::PopStyleColor();
    // The card chooses its focused control itself.
    const bool takes_focus = region && region == focus_request_ && region != Region::LessonCard;
    if (takes_focus) ImGui::SetKeyboardFocusHere();
}

void RunLayout::end_region(Edge edge, bool highlighted) {
    if (highlighted) draw_highlight(style_);
    draw_edge(style_, edge);
    ImGui::EndChild();
}

render::Rect RunLayout::draw_strip(const Strip& strip, float y) {
    const float width = strip.width > 0 ? strip.width : size_.x;
    const render::Rect rect{size_.x - width, y, width, strip.height};
    begin_region(strip.id, rect, strip.background, strip.region);
    strip.draw();
    end_region(strip.edge, strip.highlighted);
    return rect;
}

// Returns the height of the table of logs above the side panel, or 0 if the column is too short for both. It is
// the same for all tabs, so that a tab does not move away when it is clicked.
float RunLayout::log_panel_height(float column_height) const {
    // In em. The pitch is the distance from one row to the next. The rows grow beyond the usual pitch only if the side
    // panel keeps its preferred height.
    constexpr float kMinSidePanelHeight = 12;
    constexpr float kPreferredSidePanelHeight = 25;
    constexpr float kUsualPitch = 2;
    constexpr float kMaxPitch = 3.1F;
    const auto height_with = [&](float pitch) {
        return render::cluster_logs_height(context_.world.node_count(), pitch, style_.em) +
               2 * render::kLogPanelMargin * style_.em;
    };
    constexpr float kMaxFractionOfColumn = 0.56F;
    const float available =
        std::min(kMaxFractionOfColumn * column_height, column_height - kMinSidePanelHeight * style_.em);
    if (available < height_with(render::kTightRowPitch) - 2 * style_.em) return 0;
    // Manual mode adds its list of next events to the column.
    const float spare = manual_mode_ ? 0 : column_height - kPreferredSidePanelHeight * style_.em;
    return std::floor(std::min(available, std::clamp(spare, height_with(kUsualPitch), height_with(kMaxPitch))));
}

// Returns the height of a violation's caption between the table and the side panel, or 0 if it has no place there.
float RunLayout::violation_panel_height(ImVec2 below_table) const {
    constexpr float kMinRemainingHeight = 6; // em; for the tabs and one event
    if (context_.data.violation.facts.empty()) return 0;
    render::View view = view_of(style_, context_.view_state, context_.session.speed());
    view.violation = context_.data.violation;
    const float height = std::ceil(render::violation_height(view, below_table.x));
    return below_table.y - height >= kMinRemainingHeight * style_.em ? height : 0;
}

// The table of logs is a part of the stage's scene, so the stage's window includes the column that the table is in. The
// side panel lies on top of the rest of that column.
void RunLayout::draw_stage(const render::Rect& rect, ImVec2 log_panel_size, float violation_height) {
    begin_region("###stage", {rect.x, rect.y, rect.width + log_panel_size.x, rect.height}, render::kNone,
                 Region::Stage);
    memory_.stage_corner = {rect.x, rect.y};
    NoticePlacement notice(style_, context_, rect);
    if (comparison_) {
        ImGui::SetCursorPos({0, notice.margin()});
        memory_.stage_corner.y += notice.margin() + comparison_->header_height;
        memory_.stage = comparison(style_, context_, focus_, *comparison_, {rect.width, rect.height - notice.margin()},
                                   {memory_.node_positions, memory_.gesture, memory_.stage_painter},
                                   memory_.compared_node_positions, actions_);
        notice_area_ = notice.place(memory_.stage, memory_.stage_corner);
        ImGui::EndChild();
        return;
    }
    const float top_margin = std::max(draw_unusual_settings(rect.width), notice.margin());
    const ImVec2 size{rect.width, rect.height};
    StageControlsPlan controls;
    RunCaptionPlan caption;
    if (!memory_.card_fills_stage) {
        controls = plan_stage_controls(style_, context_, size, focus_.request_box);
        if (context_.data.caption != nullptr) caption = plan_run_caption(style_, size, controls);
    }
    const float available_height = std::max(1.0F, rect.height - controls.height - caption.height);
    ImGui::SetCursorPos({0, 0});
    memory_.stage =
        stage(style_, context_, focus_, {{rect.width, available_height}, top_margin, log_panel_size, violation_height},
              {memory_.node_positions, memory_.gesture, memory_.stage_painter}, actions_);
    notice_area_ = notice.place(memory_.stage, memory_.stage_corner);
    memory_.offers_next_item = corner_buttons(style_, context_, memory_.stage, memory_.node_positions.last(), actions_);
    if (controls.height > 0) {
        ImGui::SetCursorPos({0, available_height});
        stage_controls(style_, context_, controls, {memory_.stage, memory_.stage_corner, memory_.value}, actions_);
    }
    run_caption(style_, context_, caption, actions_);
    ImGui::EndChild();
}

// Draws the line of unusual settings above the nodes, in the space that it shares with the short-lived notices. The
// space is always reserved, so that a partition does not move the stage. Returns its height.
float RunLayout::draw_unusual_settings(float width) {
    const float reserved_height = reserved_notice_height(style_, context_);
    // A lesson describes the settings of its cluster itself.
    if (!context_.policy.has_captions) return reserved_height;
    auto labels = unusual_settings(context_.world, style_.catalog);
    if (manual_mode_) std::erase(labels, style_.text("conditions.by_hand")); // the manual mode bar shows this
    const bool is_covered_by_notice =
        !notice_covers_bar(style_) && plan_notice(style_, {context_.window.overlays, &context_}, width);
    if (is_covered_by_notice) labels.clear();
    return std::max(reserved_height, unusual_settings_line(style_, labels, width));
}

// In manual mode the list of possible next events is above the side panel.
void RunLayout::draw_side_panel(const render::Rect& rect) {
    render::Rect panel = rect;
    if (manual_mode_) {
        const NextEventsPlan plan = plan_next_events_list(style_, *manual_mode_, world_of_choices(context_.session),
                                                          kMaxNextEventsFraction * rect.height);
        begin_region("###hand_list", {rect.x, rect.y, rect.width, plan.height}, style_.theme.surface,
                     Region::SidePanel);
        next_events_list(style_, plan, *manual_mode_, context_.view_state, actions_);
        end_region(Edge::Left, false);
        panel.y += plan.height;
        panel.height = std::max(1.0F, panel.height - plan.height);
    }
    begin_region("###panel", panel, style_.theme.surface,
                 manual_mode_ ? std::nullopt : std::optional(Region::SidePanel));
    side_panel(style_, context_, *side_, memory_.side, focus_.points_at(Panel::Inspector), actions_);
    end_region(Edge::Left, !focus_.pointed_tabs().empty());
}

// Draws the stage and the side panel between the strips.
void RunLayout::draw_middle(float top, float height) {
    const bool is_side_below = side_ && side_->width >= size_.x; // as on a phone
    const bool is_side_beside = side_ && !is_side_below;
    float stage_height = height;
    if (is_side_below) {
        const float stage_fraction = side_->current_tab == Tab::Why ? 0.42F : 0.5F;
        stage_height = std::round(stage_fraction * height);
    }
    const float side_width = is_side_beside ? side_->width : card_column_.x;
    const float lesson_card_width = card_beside_stage_ ? card_beside_stage_->width : 0;
    const float stage_width = std::max(1.0F, size_.x - side_width - lesson_card_width);

    // The right column holds the table of logs, the caption of a violation and the side panel.
    float logs_height = card_column_.y;
    if (logs_height <= 0 && side_width > 0 && has_log_table()) logs_height = log_panel_height(height);
    const float logs_width = logs_height > 0 ? side_width : 0;
    const float violation_height = logs_height > 0 ? violation_panel_height({side_width, height - logs_height}) : 0;
    const float above_side = logs_height + violation_height;

    draw_stage({0, top, stage_width, stage_height}, {logs_width, logs_height}, violation_height);
    if (is_side_below) draw_side_panel({0, top + stage_height, size_.x, height - stage_height});
    if (is_side_beside) draw_side_panel({stage_width, top + above_side, side_width, height - above_side});
}

ScreenLayout RunLayout::draw() {
    lay_out();
    focus_request_ = next_focused_region();
    float y = top_;
    for (const Strip& strip : above_)
        y = draw_strip(strip, y).bottom();
    const float middle_height = std::max(1.0F, size_.y - height_of(below_) - y);
    draw_middle(y, middle_height);
    memory_.card_rect = {0, size_.y, size_.x, 0};
    if (card_beside_stage_) memory_.card_rect = draw_strip(*card_beside_stage_, y);
    y = size_.y - height_of(below_);
    for (const Strip& strip : below_) {
        const render::Rect rect = draw_strip(strip, y);
        if (strip.region == Region::LessonCard) memory_.card_rect = rect;
        y = rect.bottom();
    }
    const bool is_asking = context_.lesson != nullptr && context_.lesson->is_asking();
    if (context_.window.overlays.dialog == Dialog::ShowOfHands && !is_asking)
        actions_.emplace_back(ShowDialog{Dialog::None});
    claim_tab_key(context_.view_state, context_.window.overlays);
    return {notice_area_, focus_request_ == Region::TopBar};
}

} // namespace

ScreenLayout draw_run(const Style& style, const RunContext& context, FrameMemory& memory, Actions& actions) {
    const history::Identity& run = context.session.run().identity(0);
    if (memory.run != run) {
        memory.run = run;
        memory.gesture = {};
    }
    memory.value.rect = {};
    memory.offers_next_item = false;
    memory.card_hides_panel = false;
    memory.card_fills_stage = false;

    const ScreenLayout layout = RunLayout(style, context, memory, actions).draw();

    // The animation of the value ends if the request box was not drawn.
    if (memory.value.rect.width <= 0) memory.value = {};
    memory.is_animating = memory.gesture.has_pending_click();
    return layout;
}

} // namespace app
