// Mouse input on the timeline: moving the playhead, panning, zooming, hovering over items and selecting them.
#pragma once

#include <imgui.h>

#include <optional>
#include <span>

#include "app/framework/action.h"
#include "app/play/panel_data/timeline_card_data.h"
#include "app/play/ui/shared/run_context.h"
#include "render/scene/scene.h"
#include "render/timeline/canvas.h"
#include "render/timeline/highlights.h"

namespace app {

// State that is kept between frames.
struct TimelineState {
    history::Identity run;              // the run to which this state belongs
    std::optional<HoveredItem> hovered; // the item that is hovered or has the keyboard focus

    std::optional<history::BranchId> under_mouse; // the branch whose timeline is under the mouse
    // The playhead stays at the item until the mouse is dragged. A double click sets this too.
    bool pressed_on_item = false;
    bool pressed_on_names = false; // the press was on the names of the lanes, so the playhead does not move at all
    sim::Position position_before_press;
    std::optional<render::TimelineItem> pressed_message = {}; // its card opens when the button is released
    std::optional<ShowTimeRange> previous_range;              // the range that the next double click returns to
};

// A timeline as it was drawn in this frame.
struct DrawnTimeline {
    history::BranchId branch;
    const render::Scene& scene;                      // with its origin at the upper left corner of the timeline
    std::span<const render::TimelineItemArea> items; // the items in the scene, with their hit areas
    ImVec2 corner;
    float em;
    float touch_size; // minimum size of a touch target in pixels; 0 with a mouse
};

// Call this directly after the ImGui item that covers the timeline.
void handle_timeline_mouse(const RunContext& context, const DrawnTimeline& drawn, TimelineState& state,
                           Actions& actions);

} // namespace app
