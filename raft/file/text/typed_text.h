// Normalizes names and numbers that people type or copy: upper case, surrounding spaces and full-width characters.
#pragma once

#include <algorithm>
#include <optional>
#include <ranges>
#include <string>
#include <string_view>
#include <vector>

namespace file::inline abi {

// Returns the ASCII equivalent: "A" for a full-width A, a space for any Unicode space. Returns 0 if there is none.
char to_ascii(char32_t code);

// Replaces full-width characters and Unicode spaces with ASCII, and trims the text.
std::string normalize_text(std::string_view typed);

// Replaces each Unicode space, as found in web pages, with an ASCII space.
std::string normalize_spaces(std::string_view text);

// Normalizes the text and converts it to lower case: " Leader " becomes "leader".
std::string normalize_name(std::string_view typed);

// Returns the parts between the separators, also empty ones, so there is at least one. They refer to `text`.
std::vector<std::string_view> split_at(std::string_view text, char separator);

// Returns whether the names are equal after normalization.
bool is_same_name(std::string_view a, std::string_view b);

// Finds the name that matches after normalization. Returns the end iterator if there is none.
template <std::ranges::range Names>
auto find_name(const Names& names, std::string_view typed) {
    const auto exact = std::ranges::find(names, typed);
    if (exact != std::ranges::end(names)) return exact;
    const std::string name = normalize_name(typed);
    return std::ranges::find_if(names, [&](std::string_view candidate) { return normalize_name(candidate) == name; });
}

} // namespace file::inline abi
