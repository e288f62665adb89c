// The menus at the right end of the toolbar. In a narrow window, one menu contains them all.
#pragma once

#include "app/actions/action.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"

namespace app {

float menus_width(const Style& style);
void menus(const Style& style, const PanelContext& context, Actions& actions);

float combined_menu_width(const Style& style);
void combined_menu(const Style& style, const PanelContext& context, Actions& actions);

} // namespace app
