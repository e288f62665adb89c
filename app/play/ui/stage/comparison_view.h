// Compares two branches of a run: two stages at the same simulated time, side by side or stacked on a portrait screen,
// and below them a table of the differences. Everything that is equal in both is dimmed.
#pragma once

#include <cstddef>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/lesson/lesson_focus.h"
#include "app/play/panel_data/branch_data.h"
#include "app/play/ui/shared/run_context.h"
#include "app/play/ui/stage/stage.h"
#include "render/scene/scene.h"
#include "render/stage/node_layout.h"

namespace app {

struct ComparisonPlan {
    bool stacked = false;    // one above the other
    float header_height = 0; // of the row with the name of a branch
    float row_height = 0;
    std::size_t visible_rows = 0; // excludes the first row, which says where the branches diverge
    std::size_t omitted_rows = 0;
    ImVec2 size = {};       // below the top margin
    LessonFocus focus = {}; // of both stages
    StagePlan stage = {};   // of the current branch; the other stage has the same size

    float table_height() const {
        return row_height * static_cast<float>(1 + visible_rows + (omitted_rows > 0 ? 1 : 0));
    }
};

// `size` is that of the whole area. Most of it goes to the stages, and `top_margin` stays free for a notice.
ComparisonPlan plan_comparison(const Style& style, const RunContent& context, const LessonFocus& focus, ImVec2 size,
                               float top_margin);

// Draws at ImGui's cursor, which must be below the top margin. Returns the scene of the current branch, like stage();
// its upper left corner is `plan.header_height` below the cursor.
render::Scene comparison(const Style& style, const RunContext& context, const ComparisonPlan& plan,
                         const StageMemory& memory, render::LayoutCache& other_layout_cache, Actions& actions);

} // namespace app
