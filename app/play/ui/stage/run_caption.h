// Lays out and draws a run's caption, at the bottom of the stage.
#pragma once

#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"
#include "app/play/ui/stage/stage_controls.h"
#include "render/scene/geometry.h"

namespace app {

struct RunCaptionPlan {
    render::Rect card = {}; // relative to the stage's corner; empty if the nodes need all the space
    float height = 0;       // what the caption takes from the stage below the controls; 0 if it is beside them
};

// The caption goes below the controls if it fits there with its note. Otherwise it goes beside the request box, which
// narrows the hint area of `controls` to one hint. If that fails too, it goes below the controls without its note.
RunCaptionPlan plan_run_caption(const Style& style, ImVec2 stage_size, StageControlsPlan& controls);

// Draws in the current ImGui window, which is the stage.
void run_caption(const Style& style, const RunContext& context, const RunCaptionPlan& plan, Actions& actions);

} // namespace app
