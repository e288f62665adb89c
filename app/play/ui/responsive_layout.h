// Decides which panels of a run a small window shows. The stage, the playback controls and the lesson card are always
// visible. The other panels are hidden one by one, except those that a lesson highlights or that the user has opened.
#pragma once

#include "app/framework/ui/style.h"
#include "app/play/lesson/lesson_focus.h"
#include "app/play/ui/shared/run_context.h"

namespace app {

struct VisiblePanels {
    LessonFocus focus;
    PanelPlacement placement;
};

// Decides what does not depend on the height of the bars: the table of logs, and whether the side panel is collapsed.
VisiblePanels requested_panels(const Style& style, const RunContent& context);

// Leaves out what does not fit. `used_height` is the height of the top bar, the time bar and the lesson card.
VisiblePanels fitting_panels(VisiblePanels panels, const Style& style, const RunContent& context, float used_height);

} // namespace app
