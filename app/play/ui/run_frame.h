// Draws one frame of a run in the regions of its layout, and moves the keyboard focus between them.
#pragma once

#include <optional>

#include "app/framework/action.h"
#include "app/framework/ui/screen.h"
#include "app/play/ui/run_layout.h"
#include "app/play/ui/timeline/overview_bar.h"
#include "app/play/ui/timeline/timeline_mouse.h"

namespace app {

// The regions that can get the keyboard focus, in their order. The lesson card is first, because it holds the user's
// next action.
enum class Region { LessonCard, Stage, SidePanel, Branches, Timeline, TimeBar, TopBar };
inline constexpr int kRegionCount = 7;

// What the panels keep between frames, such as a gesture in progress. It is all that drawing changes.
struct FrameMemory {
    SidePanelMemory side;
    TimelineState timeline;
    render::PaintCache<OverviewKey> overview;
    render::ScenePainter stage_painter;
    BranchStrip branches;
    HandsDialog hands_dialog;
    LayoutCaches layout_caches;
    render::LayoutCache compared_node_positions;
    StageGesture gesture;                 // on the stage
    history::Identity run;                // the run that `gesture` belongs to
    ValueChip value;                      // of the request box
    render::Scene stage;                  // as last painted, laid out at the origin
    render::Point stage_corner;           // the screen position of `stage`
    std::optional<Region> focused_region; // the region that has the keyboard focus
    bool needs_notice_margin = false;     // see NoticePlacement
    bool is_pointer_in_use = false;       // it has moved since the screen was opened, and since the last key
    bool was_request_box_focused = false; // by a command, since the screen was opened

    // Returns whether the user is drawing a line on the stage, or dragging the value.
    bool is_dragging() const { return gesture.active() || value.is_dragged; }
};

// See Screen::draw().
ScreenLayout draw_run(const Style& style, const RunContext& context, const RunLayout& layout, FrameMemory& memory,
                      Actions& actions);

} // namespace app
