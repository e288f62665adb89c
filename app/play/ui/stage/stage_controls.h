// Arranges the controls below the nodes: the members bar, the request box, and the hints about gestures.
#pragma once

#include <optional>
#include <vector>

#include <imgui.h>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"
#include "app/play/ui/stage/members_bar.h"
#include "app/play/ui/stage/request_box.h"

namespace app {

struct StageControlsPlan {
    float height = 0;
    std::optional<MembersBarPlan> members;
    std::optional<RequestBoxPlan> request;
    render::Rect hint_area; // space that the controls leave free, so that hints cover and move nothing
};

// `size` is that of the stage together with these controls.
StageControlsPlan plan_stage_controls(const Style& style, const RunContent& context, ImVec2 size, bool has_request_box);

// Draws at ImGui's cursor.
void stage_controls(const Style& style, const RunContext& context, const StageControlsPlan& plan,
                    const RequestBoxMemory& memory, Actions& actions);

} // namespace app
