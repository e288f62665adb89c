// The card of actions that opens beside a clicked item, and the positioning of cards and tooltips on the stage.
#pragma once

#include <imgui.h>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"
#include "render/scene/geometry.h"
#include "render/scene/scene.h"

namespace app {

struct StageOnScreen {
    const render::Scene& scene;
    ImVec2 corner; // of the stage on the screen
    ImVec2 size;
    float top_margin = 0; // a notice may cover this much of the stage
};

// Positions a card or tooltip on the stage: beside its anchor, where it covers no node and as little text as possible.
// Call it before ImGui::Begin(window_name); the window must size itself to its contents. `anchor` is in scene
// coordinates. An open window stays where it is, unless it grows beyond the stage.
void position_next_window(const Style& style, const StageOnScreen& stage, const render::Rect& anchor,
                          const char* window_name);

// The card that opens on a click on a node or an entry. It offers the most common actions.
// `anchor` is the target's rectangle in scene coordinates. The card closes when the mouse leaves both it and the
// target; on a touch screen, with the next tap elsewhere.
void action_card(const Style& style, const RunContext& context, const render::Target& target,
                 const StageOnScreen& stage, const render::Rect& anchor, Actions& actions);

} // namespace app
