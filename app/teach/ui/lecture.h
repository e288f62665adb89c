// Gives a plan as one presentation. Its items take turns in a single entry of the stack of screens.
#pragma once

#include "app/teach/plan_library.h"

namespace app {

// Returns the actions that show the lecture from this position on. The plan must have an item.
Actions open_lecture(const Workspace& workspace, LecturePlan plan, const LecturePosition& position);

} // namespace app
