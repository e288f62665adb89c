// The stage widget: paints the cluster and handles clicks, drag gestures and keys.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/lesson/lesson_focus.h"
#include "app/play/ui/shared/run_context.h"
#include "app/play/ui/stage/stage_gesture.h"
#include "render/scene/scene.h"
#include "render/stage/node_layout.h"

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

// Draws at ImGui's cursor. Returns the painted scene, with its origin at the upper left corner of the stage.
render::Scene stage(const Style& style, const RunContext& context, const LessonFocus& focus, const StageSpace& space,
                    const StageMemory& memory, Actions& actions);

} // namespace app
