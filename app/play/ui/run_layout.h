// Lays out and draws one frame of a run: the stage, and the panels and bars around it.
#pragma once

#include <optional>
#include <vector>

#include "app/framework/action.h"
#include "app/framework/ui/screen.h"
#include "app/framework/ui/style.h"
#include "app/play/panel_data/panel_data.h"
#include "app/play/ui/lesson/hands_dialog.h"
#include "app/play/ui/lesson/lesson_card.h"
#include "app/play/ui/responsive_layout.h"
#include "app/play/ui/shared/run_context.h"
#include "app/play/ui/side_panel/side_panel.h"
#include "app/play/ui/stage/request_box.h"
#include "app/play/ui/stage/stage.h"
#include "app/play/ui/timeline/branch_strip.h"
#include "app/play/ui/timeline/overview_bar.h"
#include "app/play/ui/timeline/timeline_mouse.h"
#include "render/stage/node_layout.h"

namespace app {

// The state that panels keep between frames, including the layout of the last frame.
struct FrameMemory {
    PanelDataCache panel_data;
    SidePanelMemory side;
    TimelineState timeline;
    render::PaintCache<OverviewKey> overview;
    render::ScenePainter stage_painter;
    BranchStrip branches;
    HandsDialog hands_dialog;
    LessonCard lesson_card;
    render::Camera camera;
    render::LayoutCache node_positions; // on the stage
    render::LayoutCache compared_node_positions;
    StageGesture gesture;                  // on the stage
    history::Identity run;                 // the run that `gesture` belongs to
    ValueChip value;                       // of the request box
    bool is_animating = false;             // the next frame differs even without input
    render::Scene stage;                   // as last painted, laid out at the origin
    render::Point stage_corner;            // the screen position of `stage`
    std::optional<Region> focused_region;  // the region that has the keyboard focus
    TabSet tabs = TabSet::all();           // of the side panel
    bool panel_collapsible = false;        // see ResponsiveLayout
    bool panel_and_request_box_fit = true; // see ResponsiveLayout
    bool shows_log_table = false;          // the logs are in a table instead of beside the nodes
    bool card_hides_panel = false;         // see ViewState
    bool card_fills_stage = false;         // see ViewState
    bool offers_next_item = false;         // a button on the stage leads to the next item of the course
    render::Rect card_rect;                // the screen rectangle of the lesson card's strip; empty without a lesson
};

// See Screen::draw().
ScreenLayout draw_run(const Style& style, const RunContext& context, FrameMemory& memory, Actions& actions);

} // namespace app
