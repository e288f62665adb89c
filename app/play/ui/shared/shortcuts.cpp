#include "app/play/ui/shared/shortcuts.h"

#include <imgui_internal.h>

#include <algorithm>

namespace app {
namespace {

std::string_view key_name(ImGuiKey key) {
    if (key >= ImGuiKey_Keypad0 && key <= ImGuiKey_Keypad9) {
        constexpr std::string_view kKeypadPrefix = "Keypad";
        return std::string_view(ImGui::GetKeyName(key)).substr(kKeypadPrefix.size());
    }
    switch (key) {
        case ImGuiKey_LeftArrow: return "←";
        case ImGuiKey_RightArrow: return "→";
        case ImGuiKey_UpArrow: return "↑";
        case ImGuiKey_DownArrow: return "↓";
        case ImGuiKey_PageUp: return "PgUp";
        case ImGuiKey_PageDown: return "PgDn";
        case ImGuiKey_Delete: return "Del";
        case ImGuiKey_Escape: return "Esc";
        case ImGuiKey_KeypadEnter: return "Enter";
        case ImGuiKey_Equal:
        case ImGuiKey_KeypadAdd: return "+";
        case ImGuiKey_Minus:
        case ImGuiKey_KeypadSubtract: return "−";
        default: return ImGui::GetKeyName(key);
    }
}

// Returns the name as in the command table, for example "Ctrl Shift S".
std::string chord_name(ImGuiKey key) {
    ImGuiKeyChord modifiers = ImGui::GetIO().KeyMods;
    if (key == ImGuiKey_Equal) modifiers &= ~ImGuiMod_Shift; // on many keyboards, + is Shift and =
    std::string name;
    if ((modifiers & ImGuiMod_Ctrl) != 0) name += "Ctrl ";
    if ((modifiers & ImGuiMod_Shift) != 0) name += "Shift ";
    if ((modifiers & ImGuiMod_Alt) != 0) name += "Alt ";
    if ((modifiers & ImGuiMod_Super) != 0) name += "Super ";
    return name.append(key_name(key));
}

bool is_digit(std::string_view key) {
    return key.size() == 1 && key.front() >= '0' && key.front() <= '9';
}

// Returns whether Dear ImGui uses the key to move the focus or to activate the focused control.
bool is_navigation_key(ImGuiKey key) {
    constexpr std::array kKeys{ImGuiKey_Space,     ImGuiKey_RightArrow, ImGuiKey_LeftArrow, ImGuiKey_UpArrow,
                               ImGuiKey_DownArrow, ImGuiKey_Home,       ImGuiKey_End,       ImGuiKey_Tab,
                               ImGuiKey_Enter,     ImGuiKey_KeypadEnter};
    return std::ranges::find(kKeys, key) != kKeys.end();
}

// The fields of a show of hands take only digits, so they leave the keys of a clicker alone.
bool is_typing_text(const Overlays& overlays) {
    return ImGui::GetIO().WantTextInput && overlays.dialog != Dialog::ShowOfHands;
}

// Returns whether a text field, an open menu or the focused control consumes the key.
bool is_captured(ImGuiKey key, const CommandState& state) {
    const Overlays& overlays = state.overlays;
    const ImGuiKeyChord modifiers = ImGui::GetIO().KeyMods;
    const bool typing = is_typing_text(overlays);
    // Escape may have closed the menu at the start of this frame.
    if (key == ImGuiKey_Escape) return overlays.menu_open || (typing && overlays.dialog == Dialog::None);
    const bool is_function_key = key >= ImGuiKey_F1 && key <= ImGuiKey_F12;
    // Never capture these: a presentation remote has no other keys.
    const bool is_remote_key = key == ImGuiKey_PageUp || key == ImGuiKey_PageDown;
    if (is_function_key || is_remote_key) return false;
    if (typing && (modifiers & ImGuiMod_Ctrl) != 0) {
        // A text field has its own undo, redo, copy and paste.
        return key == ImGuiKey_Z || key == ImGuiKey_Y || key == ImGuiKey_C || key == ImGuiKey_V;
    }
    if (typing || (overlays.menu_open && modifiers == 0)) return true;
    // A slider that was clicked has the focus without showing it, and has claimed the arrow keys.
    if (ImGui::GetFocusID() != 0 && ImGui::GetKeyOwner(key) == ImGui::GetFocusID()) return true;
    const bool has_focus = state.is_on_page ? ImGui::GetIO().NavVisible : state.view_state.keyboard_focus;
    return has_focus && (modifiers & (ImGuiMod_Ctrl | ImGuiMod_Alt)) == 0 && is_navigation_key(key);
}

bool works_in(Dialog dialog, const CommandInfo& command) {
    switch (dialog) {
        case Dialog::None: return true;
        case Dialog::Help: return (command.traits & WorksInHelp) != 0;
        case Dialog::ShowOfHands: return (command.traits & (WorksInDialogs | WorksInShowOfHands)) != 0;
        default: return (command.traits & WorksInDialogs) != 0;
    }
}

// Adds the actions of the command that is bound to `key`, which is a name such as "Ctrl S".
void handle_key(std::string key, bool repeated, CommandState state, Actions& actions) {
    const std::string pressed_key = key;
    // The command table has one entry for the digits 1 to 9.
    const std::size_t last_space = key.rfind(' ');
    const std::size_t modifiers_length = last_space == std::string::npos ? 0 : last_space + 1;
    const std::string_view without_modifiers = std::string_view(key).substr(modifiers_length);
    if (is_digit(without_modifiers) && without_modifiers != "0") {
        state.digit = static_cast<std::size_t>(without_modifiers.front() - '0');
        key.replace(key.size() - 1, 1, "1 … 9");
    }
    const CommandInfo* command = command_of_key(key, state);
    if (command == nullptr || (repeated && (command->traits & Repeats) == 0)) return;
    if (!works_in(state.overlays.dialog, *command)) return;
    if (!command->works_on_screen(state)) return;
    if (!command->help.empty()) {
        actions.emplace_back(
            PressedKey{state.digit > 0 ? pressed_key : std::string(command->keys_in_help()), command->help});
    }
    state.is_repeat = repeated;
    Outcome outcome = outcome_of(command->command, state);
    if (outcome.why_not) {
        outcome.why_not->refused = command->command;
        outcome.why_not->digit = state.digit;
    }
    append(actions, std::move(outcome));
}

template <class Visitor>
void for_each_pressed_key(Visitor visit) {
    for (int key = ImGuiKey_NamedKey_BEGIN; key < ImGuiKey_GamepadStart; ++key) {
        if (ImGui::IsKeyPressed(static_cast<ImGuiKey>(key))) visit(static_cast<ImGuiKey>(key));
    }
}

} // namespace

Actions actions_of_keys(const CommandState& state) {
    Actions actions;
    for_each_pressed_key([&](ImGuiKey key) {
        const std::string name = chord_name(key);
        if (is_captured(key, state) || is_digit(name)) return; // digits are read as characters
        const bool is_repeat = !ImGui::IsKeyPressed(key, false);
        handle_key(name, is_repeat, state, actions);
    });
    if (is_typing_text(state.overlays) || state.overlays.menu_open) return actions;
    // Digits and punctuation are read as characters, because their keys differ between keyboard layouts.
    for (const ImWchar typed : ImGui::GetIO().InputQueueCharacters) {
        const bool is_letter = (typed >= 'a' && typed <= 'z') || (typed >= 'A' && typed <= 'Z');
        const bool is_visible_ascii = typed > ' ' && typed <= '~';
        if (is_visible_ascii && !is_letter) handle_key({static_cast<char>(typed)}, false, state, actions);
    }
    return actions;
}

bool is_pressed(Command command) {
    bool found = false;
    for_each_pressed_key([&](ImGuiKey key) {
        const auto& keys = info(command).keys;
        found |= ImGui::IsKeyPressed(key, false) && std::ranges::find(keys, chord_name(key)) != keys.end();
    });
    return found;
}

bool is_anything_pressed() {
    bool is_key_pressed = !ImGui::GetIO().InputQueueCharacters.empty();
    for_each_pressed_key([&](ImGuiKey) { is_key_pressed = true; });
    return is_key_pressed || ImGui::IsMouseClicked(ImGuiMouseButton_Left) ||
           ImGui::IsMouseClicked(ImGuiMouseButton_Right);
}

bool ends_blank_screen() {
    bool is_key_pressed = false;
    for_each_pressed_key(
        [&](ImGuiKey key) { is_key_pressed |= ImGui::IsKeyPressed(key, /*repeat=*/false) && !ImGui::IsLRModKey(key); });
    return is_key_pressed || ImGui::IsMouseReleased(ImGuiMouseButton_Left);
}

void claim_tab_key(const ViewState& view_state, const Overlays& overlays) {
    const bool should_claim = !view_state.keyboard_focus && !overlays.menu_open && overlays.dialog == Dialog::None;
    if (should_claim && !ImGui::GetIO().WantTextInput) ImGui::SetKeyOwner(ImGuiKey_Tab, ImGui::GetID("###our_tab"));
}

void claim_arrow_keys(const Overlays& overlays) {
    const ImGuiIO& io = ImGui::GetIO();
    if (io.NavVisible || io.WantTextInput || overlays.menu_open || overlays.dialog != Dialog::None) return;
    for (const ImGuiKey key : {ImGuiKey_LeftArrow, ImGuiKey_RightArrow})
        ImGui::SetKeyOwner(key, ImGui::GetID("###arrows"));
}

void claim_remote_keys() {
    for (const ImGuiKey key : {ImGuiKey_PageUp, ImGuiKey_PageDown})
        ImGui::SetKeyOwner(key, ImGui::GetID("###remote"));
}

} // namespace app
