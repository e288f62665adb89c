#include "raft/core/utf8.h"

namespace raft::inline abi {
namespace {

// Returns the length in bytes of a character that begins with this byte, or 0 if it is not a valid first byte.
std::size_t length_of(unsigned char first) {
    if (first < 0x80U) return 1;
    if (first < 0xC2U) return 0;
    if (first < 0xE0U) return 2;
    if (first < 0xF0U) return 3;
    return first < 0xF5U ? 4 : 0;
}

} // namespace

Character first_character(std::string_view text) {
    if (text.empty()) return {};
    const auto first = static_cast<unsigned char>(text.front());
    const std::size_t length = length_of(first);
    if (length == 1) return {first, 1};
    if (length == 0 || length > text.size()) return {kReplacementCharacter, 1};
    char32_t code = first & (0xFFU >> (length + 1));
    for (std::size_t i = 1; i < length; ++i) {
        const auto next = static_cast<unsigned char>(text[i]);
        if ((next & 0xC0U) != 0x80U) return {kReplacementCharacter, 1};
        code = (code << 6U) | (next & 0x3FU);
    }
    return {code, length};
}

void append_character(std::string& text, char32_t code) {
    const auto append_continuation = [&](unsigned shift) {
        text += static_cast<char>(0x80U | ((code >> shift) & 0x3FU));
    };
    if (code < 0x80U) {
        text += static_cast<char>(code);
    } else if (code < 0x800U) {
        text += static_cast<char>(0xC0U | (code >> 6U));
        append_continuation(0);
    } else if (code < 0x10000U) {
        text += static_cast<char>(0xE0U | (code >> 12U));
        append_continuation(6);
        append_continuation(0);
    } else {
        text += static_cast<char>(0xF0U | (code >> 18U));
        append_continuation(12);
        append_continuation(6);
        append_continuation(0);
    }
}

} // namespace raft::inline abi
