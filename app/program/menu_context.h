// What the menus of the top bar and the palette need, in front of any screen.
#pragma once

#include "app/framework/ui/window_context.h"
#include "app/framework/workspace.h"
#include "app/play/commands/command_table.h"

namespace app {

struct MenuContext {
    const WindowContext& window;
    const Workspace& workspace;
    CommandState commands; // on a page, commands concern the run that was shown last
};

} // namespace app
