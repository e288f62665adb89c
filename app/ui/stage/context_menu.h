// The context menu of a node, link, message, client, point in time, or the stage.
#pragma once

#include "app/actions/action.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"

namespace app {

// Draws the menu that ViewState says is open.
void context_menu(const Style& style, const PanelContext& context, Actions& actions);

} // namespace app
