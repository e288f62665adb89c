// The buttons that lie on the stage: two scroll long logs, and one opens the dialog "Break it", opens the next item at
// the end of a scenario, or returns to the prepared run in a lecture.
#pragma once

#include <optional>
#include <string>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"
#include "render/scene/scene.h"
#include "render/stage/node_layout.h"

namespace app {

struct CornerButtonPlan {
    enum class Kind { ShowAllNodes, BackToPreparedRun, NextItem, BreakIt };
    Kind kind{};
    render::Rect rect; // relative to the stage's corner
    std::string text;
};

// Returns nullopt if the stage needs no such button, or has no space for it.
std::optional<CornerButtonPlan> plan_corner_button(const Style& style, const RunContent& context,
                                                   const render::StageLayout& layout);

// Call after the stage has been drawn in the current window.
void corner_buttons(const Style& style, const RunContext& context, const render::Scene& stage,
                    const std::optional<CornerButtonPlan>& plan, Actions& actions);

} // namespace app
