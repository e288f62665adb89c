// The context menu of a node, link, message, client, point in time, or the stage.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"

namespace app {

// Draws the menu that ViewState says is open.
void context_menu(const Style& style, const RunContext& context, Actions& actions);

} // namespace app
