// The stage widget: paints the cluster and handles clicks, drag gestures and keys.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/lesson/lesson_focus.h"
#include "app/play/ui/shared/run_context.h"
#include "app/play/ui/stage/stage_gesture.h"
#include "render/scene/scene.h"
#include "render/stage/node_layout.h"
#include "render/stage/stage_areas.h"

namespace app {

// State that is kept between frames.
struct StageMemory {
    render::LayoutCache& layout_cache;
    StageGesture& gesture;
    render::ScenePainter& painter;
};

// The space that a stage gets, in pixels.
struct StageSpace {
    ImVec2 size;
    float top_margin = 0;       // stays free for notices
    ImVec2 log_panel_size = {}; // of the table of logs, to the right of `size`; 0 if the table is not in a panel
    float violation_height = 0; // of the panel below the table, for the caption of a violation
};

// All rectangles are relative to the upper left corner of the stage.
struct StagePlan {
    ImVec2 size; // including the log panel
    render::Rect log_panel = {};
    render::Rect violation_panel = {};
    render::StageAreas areas = {};
};
StagePlan plan_stage(const Style& style, const RunContent& context, const LessonFocus& focus, const StageSpace& space);

// Returns the view with those of its fields that decide how the stage is divided.
render::View view_for_layout(const Style& style, const RunContent& context, const LessonFocus& focus);

// Draws at ImGui's cursor. Returns the painted scene, with its origin at the upper left corner of the stage.
render::Scene stage(const Style& style, const RunContext& context, const LessonFocus& focus, const StagePlan& plan,
                    const StageMemory& memory, Actions& actions);

} // namespace app
