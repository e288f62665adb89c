// The stage widget: paints the cluster and handles clicks, drag gestures and keys.
#pragma once

#include "app/actions/action.h"
#include "app/lesson/lesson_focus.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"
#include "app/ui/stage/stage_gesture.h"
#include "render/scene.h"
#include "render/stage/node_layout.h"

namespace app {

// State that is kept between frames.
struct StageMemory {
    render::LayoutCache& layout_cache;
    StageGesture& gesture;
    render::ScenePainter& painter;
};

// Draws at ImGui's cursor in this size, and leaves `top_margin` pixels for notices. Returns the painted scene, with its
// origin at the upper left corner of the stage.
render::Scene stage(const Style& style, const PanelContext& context, const LessonFocus& focus, ImVec2 size,
                    float top_margin, const StageMemory& memory, Actions& actions);

} // namespace app
