// The Logs tab: the table of all logs, with a legend. Other panels use the table too.
#pragma once

#include "app/actions/action.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"
#include "render/log_view.h"

namespace app {

struct LogTableParams {
    const sim::World& world;
    const render::View& view;
    Picture picture = Picture::Logs;
    const char* id = "###log_table";
    ImVec2 size;
    bool show_numbers = true;
};

// Draws the table of all logs at ImGui's cursor. It reacts to the mouse and the keyboard like the stage. The result
// says which columns are visible.
render::LogTable log_table(const Style& style, const ViewState& view_state, const LogTableParams& params,
                           Actions& actions);

// Returns the action that scrolls the table to start at column `first`, or at an earlier one if too few columns would
// follow to fill it.
ShowLogsFrom scroll_logs_to(const render::LogTable& table, raft::Index first);

// Call while the mouse is over the table.
void scroll_logs_with_wheel(const render::LogTable& table, Actions& actions);

void logs_tab(const Style& style, const PanelContext& context, Actions& actions);

} // namespace app
