#include "app/framework/ui/page_screen.h"

#include <imgui.h>

#include "app/framework/ui/page_widgets.h"
#include "app/framework/ui/widgets.h"

namespace app {
namespace {

constexpr std::string_view kNextKey = "practice.next";

} // namespace

void note_key(PageKeys& keys, const Action& action) {
    if (const auto* next = action.get_if<ContinueLesson>()) keys = {.next = true, .enter = next->is_enter};
    if (const auto* answer = action.get_if<ChooseAnswer>()) keys = {.choice = answer->choice};
}

std::optional<std::size_t> typed_digit(const PageKeys& keys, Dialog dialog) {
    if (keys.choice) return *keys.choice + 1;
    // The table of commands has no key 0, because no node has that number.
    if (dialog == Dialog::None && ImGui::GetIO().InputQueueCharacters.contains('0')) return 0;
    return std::nullopt;
}

bool page_button(const Style& style, PageKeys& keys, const ActionButton& button) {
    const std::string label = style.imgui_label(button.key, button.key);
    if (!button.begins_row) continue_row(style, label);
    ImGui::BeginDisabled(!button.is_enabled);
    const bool is_pressed = button.is_primary && button.is_enabled
                                ? primary_button(style, label.c_str())
                                : ImGui::Button(label.c_str(), {button_width(style, label), 0});
    ImGui::EndDisabled();
    const bool has_key = button.choice ? keys.choice == button.choice
                                       : (keys.enter && button.is_primary) || (keys.next && button.key == kNextKey);
    const bool is_pressed_by_key = has_key && button.is_enabled;
    if (is_pressed_by_key) keys = {};
    return is_pressed || is_pressed_by_key;
}

} // namespace app
