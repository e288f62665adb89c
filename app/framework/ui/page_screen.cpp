#include "app/framework/ui/page_screen.h"

#include <imgui.h>

#include <cmath>

#include "app/framework/ui/cards.h"
#include "app/framework/ui/widgets.h"

namespace app {
namespace {

bool is_key_of_button(const PageKeys& keys, const ActionButton& button) {
    if (button.choice) return keys.choice == button.choice;
    return (keys.enter && button.is_primary) || (keys.next && button.is_next);
}

// Draws a band across the top of the page, and leaves the cursor below it.
void draw_storage_warning(const PageContext& context, const StorageWarning& warning, const std::string& reason) {
    const Style& style = context.style;
    ImGui::PushStyleColor(ImGuiCol_ChildBg, to_u32(render::mixed(style.theme.trouble, style.theme.surface, 0.14F)));
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {std::round(style.em * 0.8F), std::round(style.em * 0.5F)});
    ImGui::PushStyleVar(ImGuiStyleVar_ChildRounding, 0);
    ImGui::BeginChild(
        "###storage_warning", {0, 0},
        ImGuiChildFlags_AutoResizeY | ImGuiChildFlags_AlwaysUseWindowPadding | ImGuiChildFlags_NavFlattened);
    ImGui::PopStyleVar(2);
    ImGui::PopStyleColor();
    prose(style, style.text(warning.key), style.theme.text);
    if (!reason.empty()) prose(style, reason, style.theme.muted_text, kSmall);
    // This is not a page_button, because Enter belongs to the page below.
    if (warning.save && primary_button(style, style.imgui_label("storage.save", "storage.save").c_str()))
        context.actions.push_back(*warning.save);
    ImGui::EndChild();
    ImGui::SetCursorScreenPos({ImGui::GetItemRectMin().x, ImGui::GetItemRectMax().y});
}

} // namespace

ScreenLayout PageScreen::draw(const Style& style, const WindowContext& window, Actions& actions) {
    // Dear ImGui stores scroll positions and unfinished input under ids, so each screen needs its own ids.
    if (!id_) id_ = window.visit;
    ImGui::PushID(*id_);
    push_task_spacing(style);
    const PageContext context{style, window, keys_, actions};
    if (workspace().storage.is_failing() && lecture() == nullptr) {
        if (const auto warning = storage_warning())
            draw_storage_warning(context, *warning, workspace().storage.write_error());
    }
    draw_page(context);
    ImGui::PopStyleVar();
    ImGui::PopID();
    keys_ = {};
    return {};
}

bool PageScreen::apply(const Action& action, Actions& consequences) {
    if (const auto* next = action.get_if<PageNext>()) keys_ = {.next = true, .enter = next->is_enter};
    if (const auto* answer = action.get_if<PageChoice>()) keys_ = {.choice = answer->choice};
    return handle(action, consequences);
}

std::optional<std::size_t> typed_digit(const PageContext& context) {
    if (context.keys.choice) return *context.keys.choice + 1;
    // The keys 1 to 9 arrive as commands. The key 0 has no command, so it is read from Dear ImGui.
    if (context.window.overlays.dialog == Dialog::None && ImGui::GetIO().InputQueueCharacters.contains('0')) return 0;
    return std::nullopt;
}

bool page_button(const PageContext& context, const ActionButton& button) {
    const Style& style = context.style;
    const std::string label = style.imgui_label(button.key, button.key);
    if (!button.begins_row) continue_row(style, label);
    ImGui::BeginDisabled(!button.is_enabled);
    const bool is_pressed = button.is_primary && button.is_enabled
                                ? primary_button(style, label.c_str())
                                : ImGui::Button(label.c_str(), {button_width(style, label), 0});
    ImGui::EndDisabled();
    const bool is_pressed_by_key = button.is_enabled && is_key_of_button(context.keys, button);
    if (is_pressed_by_key) context.keys = {}; // a key presses only one button
    return is_pressed || is_pressed_by_key;
}

void action_button(const PageContext& context, const ActionButton& button, const Action& action) {
    if (page_button(context, button)) context.actions.push_back(action);
}

void next_item_row(const PageContext& context) {
    const WindowContext& window = context.window;
    if (window.next_item == nullptr) return;
    if (list_row(context.style, {"next_item", next_item_text(context.style, window.course, *window.next_item), "▸"}))
        context.actions.emplace_back(OpenNextItem{});
}

} // namespace app
