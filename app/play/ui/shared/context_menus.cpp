#include "app/play/ui/shared/context_menus.h"

#include <imgui_stdlib.h>

#include <algorithm>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/ui/shared/command_items.h"
#include "app/play/ui/shared/faults_menu.h"
#include "app/play/ui/shared/shortcuts.h"

namespace app {
namespace {

// Menu items that select the messages that the timeline shows.
void message_filter_items(const Style& style, const RunContext& context, std::optional<raft::NodeId> node,
                          Actions& actions) {
    const render::MessageFilter& messages = context.view_state.message_filter;
    if (ImGui::MenuItem(style.imgui_label("menu.heartbeats", "heartbeats").c_str(), nullptr,
                        messages.show_heartbeats)) {
        actions.emplace_back(ShowHeartbeats{!messages.show_heartbeats});
    }
    const Submenu menu(style, style.imgui_label("menu.messages_of", "messages_of"));
    if (!menu) return;
    if (ImGui::MenuItem(style.imgui_label("timeline.all_messages", "show_all").c_str(), nullptr, false,
                        messages.is_active())) {
        actions.emplace_back(ShowAllMessages{});
    }
    for (raft::NodeId id = 0; id < context.world.node_count(); ++id) {
        const std::string label = node_name(id, style.catalog) + "###messages_of_" + std::to_string(id);
        const char* keys = node == id ? visible_shortcut(style, "Ctrl") : nullptr;
        if (ImGui::MenuItem(label.c_str(), keys, messages.nodes.contains(id))) actions.emplace_back(FilterLane{id});
    }
}

std::string name_or_time(const sim::Bookmark& bookmark) {
    return bookmark.name.empty() ? seconds_text(bookmark.at()) : bookmark.name;
}

// Menu items that set or remove a bookmark at this time, and that go to the other bookmarks.
void bookmark_items(const Style& style, const RunContext& context, sim::Time at, Actions& actions) {
    const std::vector<sim::Bookmark>& bookmarks = context.session.bookmarks();
    const sim::Bookmark* existing = context.session.bookmark_at(at);
    sim::Position position = at == context.session.now() ? context.session.position() : at;
    if (existing != nullptr) position = existing->position;
    if (const Submenu menu(style, style.imgui_label("menu.bookmark", "bookmark")); menu) {
        std::string name = existing == nullptr ? std::string() : existing->name;
        text_colored(style.text("menu.bookmark_name"), style.theme.muted_text);
        ImGui::SetNextItemWidth(style.em * 14);
        if (ImGui::IsWindowAppearing()) ImGui::SetKeyboardFocusHere();
        const bool is_entered = ImGui::InputText("###bookmark_name", &name, ImGuiInputTextFlags_EnterReturnsTrue);
        describe_field(name, style.text("menu.bookmark_name"));
        if (is_entered) {
            actions.emplace_back(SetBookmark{position, name.empty() ? seconds_text(at) : name});
            ImGui::CloseCurrentPopup();
        }
    }
    const char* key = context.session.is_at(position) ? visible_shortcut(style, key_label(Command::Bookmark)) : nullptr;
    if (existing != nullptr &&
        ImGui::MenuItem(style.imgui_label("menu.remove_bookmark", "remove_bookmark").c_str(), key)) {
        actions.emplace_back(SetBookmark{at, {}});
    }
    std::vector<MenuRow> rows;
    rows.reserve(bookmarks.size());
    for (const sim::Bookmark& mark : bookmarks) {
        rows.push_back({name_or_time(mark) + "###bookmark_" + std::to_string(mark.at()), GoTo{mark.position}, false,
                        seconds_text(mark.at())});
    }
    submenu_of_rows(style, style.imgui_label("menu.bookmarks", "bookmarks"), rows, actions);
}

} // namespace

void stage_context_menu(const Style& style, const RunContext& context, Actions& actions) {
    if (const Submenu menu(style, style.imgui_label("menu.faults", "stage_faults")); menu) {
        faults_menu_items(style, context, actions);
    }
    command_item(style, context, Command::Heal, actions, {.id = "stage_heal"});
    menu_separator();
    command_item(style, context, Command::SelectAll, actions, {.id = "select_all"});
    line_tool_item(style, "menu.hint_slash", "Ctrl", LineTool::Cut, actions);
    line_tool_item(style, "menu.hint_mend", "Ctrl Shift", LineTool::Heal, actions);
    line_tool_item(style, "menu.hint_lasso", "Shift", LineTool::Select, actions);
    menu_separator();
    command_item(style, context, Command::Request, actions, {.id = "stage_request"});
    if (context.view_state.zoomed_node)
        command_item(style, context, Command::ZoomToNode, actions, {.id = "look_at_all"});
    command_item(style, context, Command::NewCluster, actions, {.id = "stage_new_cluster"});
}

void time_context_menu(const Style& style, const RunContext& context, sim::Time at, std::optional<raft::NodeId> node,
                       Actions& actions) {
    if (ImGui::MenuItem(style.imgui_label("menu.go_here", "go_here").c_str())) actions.emplace_back(GoTo{at});
    if (ImGui::MenuItem(style.imgui_label("menu.play_from_here", "play_from_here").c_str())) {
        actions.emplace_back(GoTo{at});
        if (!context.session.playing()) actions.emplace_back(PlayOrPause{});
    }
    if (node && *node < context.world.node_count()) {
        menu_separator();
        const std::string name = node_name(*node, style.catalog);
        const std::string label = style.catalog.fill("menu.select_node", {{"node", name}}) + "###select_node";
        if (ImGui::MenuItem(label.c_str())) actions.emplace_back(Select{render::NodeTarget{*node}});
        if (ImGui::MenuItem(style.imgui_label("menu.details", "details").c_str())) {
            actions.emplace_back(GoTo{at});
            actions.emplace_back(Select{render::NodeTarget{*node}});
            actions.emplace_back(ShowTab{Tab::Node});
        }
    }
    menu_separator();
    // Zooming in halves the visible range, and centers it on `at`.
    const sim::Time quarter = (context.view_state.visible_to - context.view_state.visible_from) / 4;
    if (ImGui::MenuItem(style.imgui_label("menu.zoom_in", "zoom_in").c_str())) {
        const sim::Time from = std::max<sim::Time>(0, at - quarter);
        actions.emplace_back(ShowTimeRange{from, from + 2 * quarter});
    }
    if (ImGui::MenuItem(style.imgui_label("menu.whole_run", "whole_run").c_str())) {
        actions.emplace_back(full_time_range(context.session));
    }
    menu_separator();
    message_filter_items(style, context, node, actions);
    if (context.policy.has_bookmarks) bookmark_items(style, context, at, actions);
}

bool menu_key_pressed() {
    return is_pressed(Command::OpenMenu);
}

} // namespace app
