// The Clients tab: a table of all clients with their requests and results, and the card of the selected client.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"

namespace app {

void clients_tab(const Style& style, const RunContext& context, Actions& actions);

} // namespace app
