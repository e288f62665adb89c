#include "raft/file/text/problem.h"

#include "raft/core/utf8.h"

namespace file::inline abi {
namespace {

bool is_printable(const raft::Character& character) {
    const char32_t code = character.code;
    const bool is_invalid = code == raft::kReplacementCharacter && character.bytes == 1;
    const bool is_control = code < 0x20 || (code >= 0x7F && code < 0xA0);
    const bool ends_line = code == U'\u2028' || code == U'\u2029';
    return !is_invalid && !is_control && !ends_line;
}

} // namespace

std::string printable(std::string_view text, std::size_t max_bytes) {
    std::string line;
    while (!text.empty()) {
        if (line.size() >= max_bytes) return line + "…";
        const raft::Character next = raft::first_character(text);
        line += is_printable(next) ? text.substr(0, next.bytes) : "?";
        text.remove_prefix(next.bytes);
    }
    return line;
}

std::string printable_key(std::string_view key) {
    return key.empty() ? "\"\"" : printable(key);
}

} // namespace file::inline abi
