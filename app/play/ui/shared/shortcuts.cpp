#include "app/play/ui/shared/shortcuts.h"

#include <imgui_internal.h>

#include <algorithm>

#include "app/framework/ui/key_input.h"
#include "app/play/session/play_overlays.h"

namespace app {
namespace {

struct KeyPress {
    Shortcut shortcut;
    std::size_t digit = 0; // for Key::Digit
};

KeyPress digit_press(int digit) {
    return {digit == 0 ? Key::Zero : Key::Digit, static_cast<std::size_t>(digit)};
}

// Returns an empty shortcut for a key that no command uses.
KeyPress press_without_modifiers(ImGuiKey key) {
    if (key >= ImGuiKey_A && key <= ImGuiKey_Z) return {static_cast<Key>(static_cast<int>(Key::A) + key - ImGuiKey_A)};
    if (key >= ImGuiKey_0 && key <= ImGuiKey_9) return digit_press(key - ImGuiKey_0);
    if (key >= ImGuiKey_Keypad0 && key <= ImGuiKey_Keypad9) return digit_press(key - ImGuiKey_Keypad0);
    switch (key) {
        case ImGuiKey_Equal: // on many keyboards, + is Shift and =
        case ImGuiKey_KeypadAdd: return {Key::Plus};
        case ImGuiKey_Minus:
        case ImGuiKey_KeypadSubtract: return {Key::Minus};
        case ImGuiKey_Enter:
        case ImGuiKey_KeypadEnter: return {Key::Enter};
        case ImGuiKey_Space: return {Key::Space};
        case ImGuiKey_Escape: return {Key::Escape};
        case ImGuiKey_Tab: return {Key::Tab};
        case ImGuiKey_Backspace: return {Key::Backspace};
        case ImGuiKey_Delete: return {Key::Delete};
        case ImGuiKey_Menu: return {Key::Menu};
        case ImGuiKey_LeftArrow: return {Key::Left};
        case ImGuiKey_RightArrow: return {Key::Right};
        case ImGuiKey_UpArrow: return {Key::Up};
        case ImGuiKey_DownArrow: return {Key::Down};
        case ImGuiKey_Home: return {Key::Home};
        case ImGuiKey_End: return {Key::End};
        case ImGuiKey_PageUp: return {Key::PageUp};
        case ImGuiKey_PageDown: return {Key::PageDown};
        case ImGuiKey_F1: return {Key::F1};
        case ImGuiKey_F6: return {Key::F6};
        case ImGuiKey_F9: return {Key::F9};
        case ImGuiKey_F10: return {Key::F10};
        case ImGuiKey_F11: return {Key::F11};
        default: return {};
    }
}

// Returns the key together with the modifiers that are held down.
KeyPress press_of_key(ImGuiKey key) {
    const ImGuiKeyChord modifiers = ImGui::GetIO().KeyMods;
    if ((modifiers & ImGuiMod_Super) != 0) return {};
    KeyPress press = press_without_modifiers(key);
    press.shortcut.has_ctrl = (modifiers & ImGuiMod_Ctrl) != 0;
    press.shortcut.has_shift = (modifiers & ImGuiMod_Shift) != 0 && key != ImGuiKey_Equal;
    press.shortcut.has_alt = (modifiers & ImGuiMod_Alt) != 0;
    return press;
}

// Digits and punctuation are read as characters, because their keys differ between keyboard layouts.
KeyPress press_of_character(ImWchar typed) {
    if (typed >= '0' && typed <= '9') return digit_press(static_cast<int>(typed - '0'));
    switch (typed) {
        case '=': return {Key::Equals};
        case '[': return {Key::LeftBracket};
        case ']': return {Key::RightBracket};
        case '.': return {Key::Period};
        case '?': return {Key::QuestionMark};
        default: return {};
    }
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
    return ImGui::GetIO().WantTextInput && overlays.dialog != PlayDialog::ShowOfHands;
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
    if (dialog == Dialog::None) return true;
    if (dialog == Dialog::Help) return (command.traits & WorksInHelp) != 0;
    if (dialog == PlayDialog::ShowOfHands && (command.traits & WorksInShowOfHands) != 0) return true;
    return (command.traits & WorksInDialogs) != 0;
}

// Adds the actions of the command that is bound to the key.
void handle_key(const KeyPress& press, bool repeated, CommandState state, Actions& actions) {
    state.digit = press.digit;
    const CommandInfo* command = command_of_key(press.shortcut, state);
    if (command == nullptr || (repeated && (command->traits & Repeats) == 0)) return;
    if (!works_in(state.overlays.dialog, *command)) return;
    if (!command->works_on_screen(state)) return;
    if (!command->help.empty()) {
        std::string label =
            press.digit > 0 ? label_of(press.shortcut, press.digit) : std::string(command->keys_in_help());
        actions.emplace_back(PressedKey{std::move(label), command->help});
    }
    state.is_repeat = repeated;
    Outcome outcome = outcome_of(command->command, state);
    if (outcome.why_not) outcome.why_not->subject = Refusal{command->command, state.digit};
    append(actions, std::move(outcome));
}

} // namespace

Actions actions_of_keys(const CommandState& state) {
    Actions actions;
    for (const ImGuiKey key : pressed_keys()) {
        const KeyPress press = press_of_key(key);
        if (is_captured(key, state) || press.shortcut == Key::Digit) continue; // a digit alone is read as a character
        const bool is_repeat = !ImGui::IsKeyPressed(key, false);
        handle_key(press, is_repeat, state, actions);
    }
    if (is_typing_text(state.overlays) || state.overlays.menu_open) return actions;
    for (const ImWchar typed : ImGui::GetIO().InputQueueCharacters)
        handle_key(press_of_character(typed), false, state, actions);
    return actions;
}

bool is_pressed(Command command) {
    return std::ranges::any_of(pressed_keys(), [&](ImGuiKey key) {
        return ImGui::IsKeyPressed(key, /*repeat=*/false) && info(command).has(press_of_key(key).shortcut);
    });
}

void claim_tab_key(const ViewState& view_state, const Overlays& overlays) {
    const bool should_claim = !view_state.keyboard_focus && !overlays.menu_open && overlays.dialog == Dialog::None;
    if (should_claim && !ImGui::GetIO().WantTextInput) ImGui::SetKeyOwner(ImGuiKey_Tab, ImGui::GetID("###our_tab"));
}

} // namespace app
