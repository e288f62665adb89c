// Decoding and encoding of UTF-8 characters.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace raft::inline abi {

inline constexpr char32_t kReplacementCharacter = 0xFFFD;

struct Character {
    char32_t code = 0;
    std::size_t bytes = 0; // 0 at the end of the text
};

// Returns the first character. An invalid one counts as a single byte with the code kReplacementCharacter.
Character first_character(std::string_view text);

void append_character(std::string& text, char32_t code);

} // namespace raft::inline abi
