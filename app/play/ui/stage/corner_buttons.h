// The buttons that lie on the stage: two scroll long logs, and one opens the dialog "Break it" or, at the end of a
// scenario, the next item.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"
#include "render/scene/scene.h"
#include "render/stage/node_layout.h"

namespace app {

// Call after the stage has been drawn in the current window, with its scene and its layout. Returns whether a button
// leads to the next item of the course.
bool corner_buttons(const Style& style, const RunContext& context, const render::Scene& stage,
                    const render::StageLayout& layout, Actions& actions);

} // namespace app
