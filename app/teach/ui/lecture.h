// Gives a plan as one presentation. The screen of each item replaces that of the item before, so Back leaves the
// lecture.
#pragma once

#include "app/teach/plan_library.h"

namespace app {

// Returns the actions that show the lecture from this position on. The plan must have an item.
Actions open_lecture(const Workspace& workspace, LecturePlan plan, const LecturePosition& position);

} // namespace app
