#include "app/framework/ui/page_screen.h"

#include <imgui.h>

#include "app/framework/ui/cards.h"
#include "app/framework/ui/widgets.h"

namespace app {
namespace {

bool is_key_of_button(const PageKeys& keys, const ActionButton& button) {
    if (button.choice) return keys.choice == button.choice;
    return (keys.enter && button.is_primary) || (keys.next && button.key == "practice.next");
}

} // namespace

ScreenLayout PageScreen::draw(const Style& style, const WindowContext& window, Actions& actions) {
    // Dear ImGui stores scroll positions and unfinished input under ids, so each screen needs its own ids.
    if (!id_) id_ = window.visit;
    ImGui::PushID(*id_);
    push_task_spacing(style);
    draw_page({style, window, keys_, actions});
    ImGui::PopStyleVar();
    ImGui::PopID();
    keys_ = {};
    return {};
}

bool PageScreen::apply(const Action& action, Actions& consequences) {
    if (const auto* next = action.get_if<ContinueLesson>()) keys_ = {.next = true, .enter = next->is_enter};
    if (const auto* answer = action.get_if<ChooseAnswer>()) keys_ = {.choice = answer->choice};
    return handle(action, consequences);
}

std::optional<std::size_t> typed_digit(const PageContext& context) {
    if (context.keys.choice) return *context.keys.choice + 1;
    // The keys 1 to 9 arrive as commands. The key 0 has no command, so it is read from Dear ImGui.
    if (context.window.dialog == Dialog::None && ImGui::GetIO().InputQueueCharacters.contains('0')) return 0;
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
