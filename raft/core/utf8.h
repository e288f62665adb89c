// Decoding and encoding of UTF-8, with utfcpp. Nothing here throws, because the page is built without exceptions.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <variant>

namespace raft::inline abi {

inline constexpr char32_t kReplacementCharacter = 0xFFFD;

struct Character {
    char32_t code = 0;
    std::size_t bytes = 0; // 0 at the end of the text
};

// Returns the first character. An invalid one counts as a single byte with the code kReplacementCharacter.
Character first_character(std::string_view text);

// `code` must be a Unicode scalar value.
void append_character(std::string& text, char32_t code);

// Returns the length of the longest prefix that is valid UTF-8.
std::size_t valid_utf8_length(std::string_view bytes);

// Returns the text as UTF-8, or the index of the first surrogate without a partner.
std::variant<std::string, std::size_t> utf8_of(std::u16string units);

} // namespace raft::inline abi
