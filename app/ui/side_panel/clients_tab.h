// The Clients tab and the card of the selected client.
#pragma once

#include "app/actions/action.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"

namespace app {

// The details of a client: its current request, the queued and the past requests, and buttons for its commands.

void client_card(const Style& style, const PanelContext& context, const sim::Client& client, Actions& actions);

// The Clients tab: a table of all clients with their requests and results.

void clients_tab(const Style& style, const PanelContext& context, Actions& actions);

} // namespace app
