// The Safety tab: the five properties of Figure 3, what each means, and why it currently holds. If one is violated, the
// tab shows the two contradicting facts, with buttons that go to them.
#pragma once

#include "app/actions/action.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"

namespace app {

void safety_tab(const Style& style, const PanelContext& context, Actions& actions);

} // namespace app
