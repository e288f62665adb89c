// The Safety tab: the five properties of Figure 3, what each means, and why it currently holds. If one is violated, the
// tab shows the two contradicting facts, with buttons that go to them.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"

namespace app {

void safety_tab(const Style& style, const RunContext& context, Actions& actions);

} // namespace app
