// The buttons of a page that keys can press.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/style.h"

namespace app {

// The shortcut keys that the user has just pressed. When the page is next drawn, the matching button acts as if it had
// been clicked.
struct PageKeys {
    bool next = false;
    bool enter = false;
    std::optional<std::size_t> choice = {}; // 0 for the key 1
};

// Notes the key if the action is that of one.
void note_key(PageKeys& keys, const Action& action);
// Returns the digit that the user has just typed, from 0 to 9.
std::optional<std::size_t> typed_digit(const PageKeys& keys, Dialog dialog);

// A button continues the row of the last item, unless `begins_row`.
struct ActionButton {
    std::string_view key; // the catalog key of its label, and its id
    bool is_enabled = true;
    bool is_primary = false;
    bool begins_row = false;
    std::optional<std::size_t> choice = {}; // it is this answer to a question, counted from 0
};
// Draws the button, and returns whether the user has clicked it or pressed its key. The key is a digit for a choice,
// Enter for the primary button, and → for Next.
bool page_button(const Style& style, PageKeys& keys, const ActionButton& button);

} // namespace app
