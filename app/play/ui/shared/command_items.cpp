#include "app/play/ui/shared/command_items.h"

#include <imgui.h>

#include "app/play/session/run_actions.h"

namespace app {

CommandState command_state(const RunContext& context) {
    return {.session = context.session,
            .world = context.world,
            .view_state = context.view_state,
            .overlays = context.window.overlays,
            .has_lesson = context.lesson != nullptr,
            .panels = context.panels,
            .message = context.data.message};
}

void command_item(const Style& style, CommandState state, Command command, Actions& actions, const CommandItem& item) {
    const CommandInfo& command_info = info(command);
    const std::string_view id = item.id.empty() ? command_info.menu : item.id;
    const std::string label = item.label.empty() ? style.imgui_label(command_info.menu, id) : item.label;
    state.nodes = item.nodes;
    Outcome outcome = outcome_of(command, state);
    const bool available = !outcome.why_not;
    const bool clicked =
        ImGui::MenuItem(label.c_str(), visible_shortcut(style, key_label(command)), item.checked, available);
    explain_disabled(style, outcome.why_not, actions);
    if (clicked) append(actions, std::move(outcome));
}

void command_item(const Style& style, const RunContext& context, Command command, Actions& actions,
                  const CommandItem& item) {
    command_item(style, command_state(context), command, actions, item);
}

void log_view_items(const Style& style, const CommandState& state, Actions& actions) {
    const auto item = [&](Command command, bool is_on) {
        command_item(style, state, command, actions, {.checked = is_on});
        mark_item_on(is_on);
    };
    item(Command::LogTable, state.panels.has_log_table);
    item(Command::Variables, state.panels.has_log_table && state.view_state.shows_variables);
}

void input_item(const Style& style, const std::string& label, const sim::World& world, const sim::Input& input,
                Actions& actions, const char* shortcut) {
    const bool enabled = sim::valid(world, input) && sim::has_effect(world, input);
    if (ImGui::MenuItem(label.c_str(), shortcut, false, enabled)) actions.emplace_back(ApplyInputs{input});
    explain_disabled(style, read_only_reason(world), actions);
}

void recent_submenu(const Style& style, std::span<const RecentFile> files, std::span<const EarlierRun> runs,
                    Actions& actions) {
    std::vector<MenuRow> rows;
    for (const RecentFile& file : files)
        rows.push_back({file.name + "###" + file.path, OpenFile{file.path}, false, file.path});
    const std::string run_prefix = std::string(style.text("menu.earlier_run")) + " · ";
    for (const EarlierRun& run : runs)
        rows.push_back({run_prefix + run.modified + "###" + run.path, ContinueEarlierRun{run.path}});
    submenu_of_rows(style, style.imgui_label("menu.recent", "recent_files"), rows, actions);
}

} // namespace app
