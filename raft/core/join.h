// Joins texts with a separator.
#pragma once

#include <functional>
#include <string>
#include <string_view>

namespace raft::inline abi {

// Returns the texts of the items with the separator between them. `to_text` is a function or a pointer to a member.
template <class Items, class ToText = std::identity>
std::string join(const Items& items, std::string_view separator, ToText to_text = {}) {
    std::string text;
    bool is_first = true;
    for (const auto& item : items) {
        if (!is_first) text += separator;
        text += std::invoke(to_text, item);
        is_first = false;
    }
    return text;
}

} // namespace raft::inline abi
