// The Roles view of the Node tab: Figure 4 of the paper, with a token for each node.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"

namespace app {

// Draws the diagram at ImGui's cursor, in the available width. Its tokens react to the mouse and the keyboard like the
// nodes on the stage. A text below it explains the latest role change.
void roles_tab(const Style& style, const RunContext& context, Actions& actions);

} // namespace app
