// The Why tab: why an event happened, or why something has not happened.
#pragma once

#include "app/actions/action.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"

namespace app {

void why_tab(const Style& style, const PanelContext& context, Actions& actions);

} // namespace app
