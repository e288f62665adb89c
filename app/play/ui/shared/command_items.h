// Menu items for commands, inputs and recent runs. An unavailable item is disabled, and its tooltip says why.
#pragma once

#include "app/framework/ui/menu_items.h"
#include "app/play/commands/command_table.h"
#include "app/play/ui/shared/run_context.h"

namespace app {

CommandState command_state(const RunContext& context);

struct CommandItem {
    std::string_view id = {}; // defaults to the catalog key of the label
    std::string label = {};   // replaces the command's own label; must contain the id
    bool checked = false;
    raft::NodeSet nodes = {}; // the nodes that the menu was opened for
};
void command_item(const Style& style, CommandState state, Command command, Actions& actions,
                  const CommandItem& item = {});
void command_item(const Style& style, const RunContext& context, Command command, Actions& actions,
                  const CommandItem& item = {});

// Adds the items that choose how the logs are shown.
void log_view_items(const Style& style, const CommandState& state, Actions& actions);

void input_item(const Style& style, const std::string& label, const sim::World& world, const sim::Input& input,
                Actions& actions, const char* shortcut = nullptr);

// Adds the submenu of recent files and earlier runs.
void recent_submenu(const Style& style, std::span<const RecentFile> files, std::span<const EarlierRun> runs,
                    Actions& actions);

} // namespace app
