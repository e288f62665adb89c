// The bottom row of the lesson card. The Replay, Back and Next buttons keep their positions in every step. A step may
// add one further button.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"
#include "render/scene/geometry.h"

namespace app {

// The sizes of the three buttons at the right end of the row.
struct LessonButtonsPlan {
    float height = 0;
    float replay_width = 0; // equals `height` if the button shows only its icon
    float back_width = 0;
    float next_width = 0;
    float gap = 0;

    float total_width() const { return replay_width + gap + back_width + gap + next_width; }
};

LessonButtonsPlan plan_lesson_buttons(const Style& style, float row_width);

// Returns the width that the buttons leave for the chapter's step dots.
float width_for_dots(const Style& style, const RunContext& context, const LessonButtonsPlan& plan, float row_width);

// `row` is in screen coordinates and has the planned height. If `focus` is true, the button that continues gets the
// keyboard focus.
void lesson_buttons(const Style& style, const RunContext& context, const LessonButtonsPlan& plan,
                    const render::Rect& row, bool focus, Actions& actions);

// Draws the row while the user explores a branch of their own: a remark, and a button that returns to the lesson.
void exploring_row(const Style& style, const LessonButtonsPlan& plan, const render::Rect& row, bool focus,
                   Actions& actions);

} // namespace app
