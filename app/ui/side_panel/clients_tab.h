// The Clients tab: a table of all clients with their requests and results, and the card of the selected client.
#pragma once

#include "app/actions/action.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"

namespace app {

void clients_tab(const Style& style, const PanelContext& context, Actions& actions);

} // namespace app
