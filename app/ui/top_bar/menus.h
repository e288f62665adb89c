// The menus of the toolbar.
#pragma once

#include "app/actions/action.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"

namespace app {

// The Lesson menu: the lessons and chapters with the progress in each, and the lesson settings.

// Adds the items to the open menu.
void lesson_menu_items(const Style& style, const PanelContext& context, Actions& actions);

// The menus at the right end of the toolbar. In a narrow window, one menu contains them all.

float menus_width(const Style& style);
void menus(const Style& style, const PanelContext& context, Actions& actions);

float combined_menu_width(const Style& style);
void combined_menu(const Style& style, const PanelContext& context, Actions& actions);

} // namespace app
