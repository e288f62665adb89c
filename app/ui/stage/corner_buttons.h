// The buttons in the corners of the stage: one switches between the nodes and the log view, two scroll long logs, and
// one opens the dialog "Break it" or, at the end of a scenario, the next item.
#pragma once

#include "app/actions/action.h"
#include "app/lesson/lesson_focus.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"
#include "render/scene.h"

namespace app {

// Call after the stage has been drawn in the current window. `stage` is its scene. Returns whether a button leads to
// the next item of the course.
bool corner_buttons(const Style& style, const PanelContext& context, const LessonFocus& focus,
                    const render::Scene& stage, Actions& actions);

} // namespace app
