// Forms the plurals of English messages. Translated texts get theirs from the catalog.
#pragma once

#include <concepts>
#include <string>
#include <string_view>

namespace raft::inline abi {

// Returns the count and its noun: "1 line", "2 lines". Pass `plural` unless it is the singular with an "s".
std::string pluralize(std::integral auto count, std::string_view singular, std::string_view plural = {}) {
    const std::string number = std::to_string(count) + ' ';
    if (count == 1) return number + std::string(singular);
    if (plural.empty()) return number + std::string(singular) + 's';
    return number + std::string(plural);
}

} // namespace raft::inline abi
