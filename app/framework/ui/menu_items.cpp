#include "app/framework/ui/menu_items.h"

#include <algorithm>

#include <imgui.h>

#include "app/framework/ui/widgets.h"

namespace app {

CommandState command_state(const PanelContext& context) {
    return {.session = context.session,
            .world = context.world,
            .view_state = context.view_state,
            .has_lesson = context.lesson != nullptr,
            .is_on_page = context.is_on_page,
            .has_own_picture = context.has_own_picture};
}

void command_item(const Style& style, const PanelContext& context, Command command, Actions& actions,
                  const CommandItem& item) {
    const CommandInfo& command_info = info(command);
    const std::string label = item.label.empty()
                                  ? style.imgui_label(command_info.menu, item.id.empty() ? command_info.menu : item.id)
                                  : item.label;
    CommandState state = command_state(context);
    state.nodes = item.nodes;
    Outcome outcome = outcome_of(command, state);
    const bool available = !outcome.why_not;
    const bool clicked =
        ImGui::MenuItem(label.c_str(), visible_shortcut(style, command_info.menu_key()), item.checked, available);
    explain_disabled(style, outcome.why_not, actions);
    if (clicked) append(actions, std::move(outcome));
}

void input_item(const Style& style, const std::string& label, const sim::World& world, const sim::Input& input,
                Actions& actions, const char* shortcut) {
    const bool enabled = sim::valid(world, input) && sim::has_effect(world, input);
    if (ImGui::MenuItem(label.c_str(), shortcut, false, enabled)) actions.emplace_back(ApplyInputs{input});
    explain_disabled(style, read_only_reason(world), actions);
}

const char* visible_shortcut(const Style& style, const char* keys) {
    return style.touch_size > 0 ? nullptr : keys;
}

void explain_disabled(const Style& style, const std::optional<Notice>& reason, Actions& actions) {
    if (!reason) return;
    item_tooltip(style, text_of(*reason, style.catalog));
    const bool tapped = style.touch_size > 0 && ImGui::IsItemHovered(ImGuiHoveredFlags_AllowWhenDisabled) &&
                        ImGui::IsMouseClicked(ImGuiMouseButton_Left);
    if (!tapped) return;
    actions.emplace_back(ShowNotice{*reason});
    ImGui::CloseCurrentPopup(); // a menu may cover the notice
}

namespace {

bool fits_beside(float max_item_width) {
    // A submenu that opens inline changes the width of its menu, on which the test below depends. In a portrait window
    // the result would flip from frame to frame, so submenus always open inline there.
    if (ImGui::GetIO().DisplaySize.x < ImGui::GetIO().DisplaySize.y) return false;
    const ImGuiStyle& imgui = ImGui::GetStyle();
    const float check = ImGui::GetFontSize() * 2; // a check mark and the space before it
    const float width = max_item_width + check + imgui.FramePadding.x * 2 + ImGui::GetFontSize() * 2;
    const float left = ImGui::GetWindowPos().x;
    const float right = ImGui::GetIO().DisplaySize.x - left - ImGui::GetWindowWidth();
    return std::max(left, right) >= width;
}

} // namespace

Submenu::Submenu(const Style& style, const std::string& label, float max_item_width, bool enabled)
    : inline_(style.touch_size > 0 || !fits_beside(max_item_width)) {
    if (!inline_) {
        open_ = ImGui::BeginMenu(label.c_str(), enabled);
        return;
    }
    const CompactRows compact;
    ImGui::BeginDisabled(!enabled);
    open_ = ImGui::TreeNodeEx(label.c_str(), ImGuiTreeNodeFlags_SpanAvailWidth | ImGuiTreeNodeFlags_FramePadding |
                                                 ImGuiTreeNodeFlags_NoTreePushOnOpen);
    ImGui::EndDisabled();
    open_ = open_ && enabled;
    if (open_) ImGui::Indent(ImGui::GetTreeNodeToLabelSpacing());
}

Submenu::~Submenu() {
    if (!open_) return;
    if (inline_) {
        ImGui::Unindent(ImGui::GetTreeNodeToLabelSpacing());
    } else {
        ImGui::EndMenu();
    }
}

void menu_rows(const Style& style, const std::vector<MenuRow>& rows, Actions& actions) {
    const auto end = rows.size() > kMaxMenuRows ? rows.begin() + kMaxMenuRows - 1 : rows.end();
    const bool has_check_marks = std::ranges::any_of(rows, &MenuRow::checked);
    for (const MenuRow& row : std::vector(rows.begin(), end)) {
        if (ImGui::MenuItem(row.label.c_str(), nullptr, row.checked, row.enabled)) actions.push_back(row.action);
        if (has_check_marks) mark_item_on(row.checked);
        if (!row.tooltip.empty()) item_tooltip(style, row.tooltip);
    }
    if (end != rows.end()) {
        submenu_of_rows(style, style.imgui_label("menu.more", "more_rows" + std::to_string(rows.size())),
                        {end, rows.end()}, actions);
    }
}

void submenu_of_rows(const Style& style, const std::string& label, const std::vector<MenuRow>& rows, Actions& actions) {
    if (rows.empty()) return;
    float max_item_width = 0;
    for (const MenuRow& row : rows)
        max_item_width = std::max(max_item_width, text_width(row.label.substr(0, row.label.find("###"))));
    const Submenu menu(style, label, max_item_width);
    if (menu) menu_rows(style, rows, actions);
}

void recent_submenu(const Style& style, const PanelContext& context, Actions& actions) {
    std::vector<MenuRow> rows;
    for (const RecentFile& file : context.recent_files)
        rows.push_back({file.name + "###" + file.path, OpenScenario{file.path}, false, file.path});
    const std::string run_prefix = std::string(style.text("menu.earlier_run")) + " · ";
    for (const EarlierRun& run : context.earlier_runs)
        rows.push_back({run_prefix + run.modified + "###" + run.path, ContinueEarlierRun{run.path}});
    submenu_of_rows(style, style.imgui_label("menu.recent", "recent_files"), rows, actions);
}

void menu_heading(const Style& style, std::string_view text) {
    const TextStyle text_style(style, kSmall, render::Weight::SemiBold);
    text_colored(text, style.theme.muted_text);
}

} // namespace app
