#include "app/play/commands/shortcut.h"

namespace app {
namespace {

std::string label_of_key(Key key) {
    switch (key) {
        case Key::None: return "";
        case Key::Digit: return "1 … 9";
        case Key::Zero: return "0";
        case Key::Plus: return "+";
        case Key::Minus: return "−";
        case Key::Equals: return "=";
        case Key::LeftBracket: return "[";
        case Key::RightBracket: return "]";
        case Key::Period: return ".";
        case Key::QuestionMark: return "?";
        case Key::Space: return "Space";
        case Key::Enter: return "Enter";
        case Key::Escape: return "Esc";
        case Key::Tab: return "Tab";
        case Key::Backspace: return "Backspace";
        case Key::Delete: return "Del";
        case Key::Menu: return "Menu";
        case Key::Left: return "←";
        case Key::Right: return "→";
        case Key::Up: return "↑";
        case Key::Down: return "↓";
        case Key::Home: return "Home";
        case Key::End: return "End";
        case Key::PageUp: return "PgUp";
        case Key::PageDown: return "PgDn";
        case Key::F1: return "F1";
        case Key::F6: return "F6";
        case Key::F9: return "F9";
        case Key::F10: return "F10";
        case Key::F11: return "F11";
        default: return {static_cast<char>('A' + static_cast<int>(key) - static_cast<int>(Key::A))};
    }
}

} // namespace

std::string label_of(Shortcut shortcut, std::size_t digit) {
    std::string label;
    if (shortcut.has_ctrl) label += "Ctrl ";
    if (shortcut.has_shift) label += "Shift ";
    if (shortcut.has_alt) label += "Alt ";
    return label + (shortcut.key == Key::Digit && digit > 0 ? std::to_string(digit) : label_of_key(shortcut.key));
}

} // namespace app
