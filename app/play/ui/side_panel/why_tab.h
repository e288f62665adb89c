// The Why tab: why an event happened, or why something has not happened.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"

namespace app {

void why_tab(const Style& style, const RunContext& context, Actions& actions);

} // namespace app
