// The keys that commands are bound to, and their labels.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

namespace app {

// clang-format off
enum class Key : std::uint8_t {
    None,
    A, B, C, D, E, F, G, H, I, J, K, L, M, N, O, P, Q, R, S, T, U, V, W, X, Y, Z,
    Digit, // any of 1 to 9
    Zero, Plus, Minus, Equals, LeftBracket, RightBracket, Period, QuestionMark,
    Space, Enter, Escape, Tab, Backspace, Delete, Menu,
    Left, Right, Up, Down, Home, End, PageUp, PageDown,
    F1, F6, F9, F10, F11,
};
// clang-format on

struct Shortcut {
    Key key = Key::None;
    bool has_ctrl = false;
    bool has_shift = false;
    bool has_alt = false;

    constexpr Shortcut() = default;
    constexpr Shortcut(Key plain_key) : key(plain_key) {} // NOLINT(google-explicit-constructor): most have no modifier

    constexpr bool empty() const { return key == Key::None; }
    friend constexpr bool operator==(const Shortcut&, const Shortcut&) = default;
};

constexpr Shortcut ctrl(Shortcut shortcut) {
    shortcut.has_ctrl = true;
    return shortcut;
}
constexpr Shortcut shift(Shortcut shortcut) {
    shortcut.has_shift = true;
    return shortcut;
}
constexpr Shortcut alt(Shortcut shortcut) {
    shortcut.has_alt = true;
    return shortcut;
}

// Returns a label such as "Ctrl Shift S", which is the same in every language. Key::Digit reads "1 … 9" unless a
// `digit` is given.
std::string label_of(Shortcut shortcut, std::size_t digit = 0);

} // namespace app
