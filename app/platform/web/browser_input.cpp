#include "app/platform/web/browser_input.h"

#include <algorithm>
#include <array>
#include <cfloat>
#include <string_view>
#include <utility>

#include <imgui_internal.h>

namespace app {
namespace {

bool has_scroll_bar(const ImGuiWindow& window) {
    return window.ScrollMax.y > 0 && (window.Flags & ImGuiWindowFlags_NoScrollWithMouse) == 0;
}

// A `delta_y` of 0 means that the direction is not known.
bool can_scroll_by(const ImGuiWindow& window, float delta_y) {
    if (delta_y == 0) return true;
    return delta_y > 0 ? window.Scroll.y < window.ScrollMax.y : window.Scroll.y > 0;
}

} // namespace

ImGuiKey key_of(std::string_view code) {
    // Reads codes such as "KeyA" to "KeyZ": the prefix, then one of `count` characters from `first` on.
    const auto key_in_range = [&](std::string_view prefix, char first, int count, ImGuiKey first_key) {
        if (code.size() != prefix.size() + 1 || !code.starts_with(prefix)) return ImGuiKey_None;
        const int number = code.back() - first;
        return number >= 0 && number < count ? static_cast<ImGuiKey>(first_key + number) : ImGuiKey_None;
    };
    if (const ImGuiKey letter_key = key_in_range("Key", 'A', 26, ImGuiKey_A)) return letter_key;
    if (const ImGuiKey digit = key_in_range("Digit", '0', 10, ImGuiKey_0)) return digit;
    if (const ImGuiKey digit = key_in_range("Numpad", '0', 10, ImGuiKey_Keypad0)) return digit;
    if (const ImGuiKey function = key_in_range("F", '1', 9, ImGuiKey_F1)) return function;
    using Named = std::pair<std::string_view, ImGuiKey>;
    static constexpr std::array<Named, 42> kNamed{{{"AltLeft", ImGuiKey_LeftAlt},
                                                   {"AltRight", ImGuiKey_RightAlt},
                                                   {"ArrowDown", ImGuiKey_DownArrow},
                                                   {"ArrowLeft", ImGuiKey_LeftArrow},
                                                   {"ArrowRight", ImGuiKey_RightArrow},
                                                   {"ArrowUp", ImGuiKey_UpArrow},
                                                   {"Backquote", ImGuiKey_GraveAccent},
                                                   {"Backslash", ImGuiKey_Backslash},
                                                   {"Backspace", ImGuiKey_Backspace},
                                                   {"BracketLeft", ImGuiKey_LeftBracket},
                                                   {"BracketRight", ImGuiKey_RightBracket},
                                                   {"Comma", ImGuiKey_Comma},
                                                   {"ContextMenu", ImGuiKey_Menu},
                                                   {"ControlLeft", ImGuiKey_LeftCtrl},
                                                   {"ControlRight", ImGuiKey_RightCtrl},
                                                   {"Delete", ImGuiKey_Delete},
                                                   {"End", ImGuiKey_End},
                                                   {"Enter", ImGuiKey_Enter},
                                                   {"Equal", ImGuiKey_Equal},
                                                   {"Escape", ImGuiKey_Escape},
                                                   {"F10", ImGuiKey_F10},
                                                   {"F11", ImGuiKey_F11},
                                                   {"Home", ImGuiKey_Home},
                                                   {"Insert", ImGuiKey_Insert},
                                                   {"MetaLeft", ImGuiKey_LeftSuper},
                                                   {"MetaRight", ImGuiKey_RightSuper},
                                                   {"Minus", ImGuiKey_Minus},
                                                   {"NumpadAdd", ImGuiKey_KeypadAdd},
                                                   {"NumpadDecimal", ImGuiKey_KeypadDecimal},
                                                   {"NumpadDivide", ImGuiKey_KeypadDivide},
                                                   {"NumpadEnter", ImGuiKey_KeypadEnter},
                                                   {"NumpadMultiply", ImGuiKey_KeypadMultiply},
                                                   {"NumpadSubtract", ImGuiKey_KeypadSubtract},
                                                   {"PageDown", ImGuiKey_PageDown},
                                                   {"PageUp", ImGuiKey_PageUp},
                                                   {"Period", ImGuiKey_Period},
                                                   {"Semicolon", ImGuiKey_Semicolon},
                                                   {"ShiftLeft", ImGuiKey_LeftShift},
                                                   {"ShiftRight", ImGuiKey_RightShift},
                                                   {"Slash", ImGuiKey_Slash},
                                                   {"Space", ImGuiKey_Space},
                                                   {"Tab", ImGuiKey_Tab}}};
    const auto found = std::ranges::find(kNamed, code, &Named::first);
    return found == kNamed.end() ? ImGuiKey_None : found->second;
}

bool consumes_scroll(ImVec2 at, float delta_y) {
    ImGuiWindow* window = nullptr;
    ImGui::FindHoveredWindowEx(at, false, &window, nullptr);
    for (; window != nullptr; window = window->ParentWindow) {
        if ((window->Flags & ImGuiWindowFlags_Popup) != 0) return true;
        if (std::string_view(window->Name).find("###timeline") != std::string_view::npos) return true; // it zooms
        if (has_scroll_bar(*window) && can_scroll_by(*window, delta_y)) return true;
        if ((window->Flags & ImGuiWindowFlags_ChildWindow) == 0) break;
    }
    return false;
}

bool scroll_by_touch(ImVec2 at, bool is_vertical, float delta) {
    ImGuiWindow* window = nullptr;
    ImGui::FindHoveredWindowEx(at, false, &window, nullptr);
    if (window == nullptr || !ImGui::IsWindowContentHoverable(window, 0)) return false; // covered by a dialog or menu
    const bool in_menu = (window->Flags & ImGuiWindowFlags_Popup) != 0 && (window->Flags & ImGuiWindowFlags_Modal) == 0;
    bool is_consumed = in_menu && is_vertical; // a swipe along a menu does not choose an entry
    const std::size_t axis = is_vertical ? 1 : 0;
    for (; window != nullptr; window = window->ParentWindow) {
        const bool scrolls_sideways = window->ScrollbarX && window->InnerRect.Contains(at);
        const bool scrolls = is_vertical ? has_scroll_bar(*window) : scrolls_sideways;
        if (scrolls) {
            // Several moves may arrive before the next frame applies the first one.
            const float from = window->ScrollTarget[axis] < FLT_MAX ? window->ScrollTarget[axis] : window->Scroll[axis];
            const float to = std::clamp(from - delta, 0.0F, window->ScrollMax[axis]);
            if (is_vertical) {
                ImGui::SetScrollY(window, to);
            } else {
                ImGui::SetScrollX(window, to);
            }
            delta -= from - to; // the parent window gets the rest
            is_consumed = true;
        }
        if ((window->Flags & ImGuiWindowFlags_ChildWindow) == 0) break;
    }
    return is_consumed;
}

} // namespace app
