#include "raft/file/text/problem.h"

namespace file::inline abi {
namespace {

std::size_t sequence_length(unsigned char first) {
    if (first >= 0xC2 && first < 0xE0) return 2;
    if (first >= 0xE0 && first < 0xF0) return 3;
    if (first >= 0xF0 && first <= 0xF4) return 4;
    return 0;
}

// Returns the length in bytes of the UTF-8 character at the start of `text`, or 0 if it is invalid or not printable.
std::size_t printable_length(std::string_view text) {
    const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(text[i]); };
    const unsigned char first = byte(0);
    if (first < 0x80) return first >= 0x20 && first != 0x7F ? 1 : 0;
    const std::size_t length = sequence_length(first);
    if (length == 0 || text.size() < length) return 0;
    for (std::size_t i = 1; i < length; ++i) {
        if ((byte(i) & 0xC0U) != 0x80) return 0;
    }
    const bool control = length == 2 && first == 0xC2 && byte(1) < 0xA0;
    const bool line_end = length == 3 && first == 0xE2 && byte(1) == 0x80 && (byte(2) == 0xA8 || byte(2) == 0xA9);
    return control || line_end ? 0 : length;
}

} // namespace

std::string printable(std::string_view text, std::size_t max_bytes) {
    std::string line;
    while (!text.empty()) {
        if (line.size() >= max_bytes) return line + "…";
        const std::size_t length = printable_length(text);
        line += length == 0 ? std::string_view("?") : text.substr(0, length);
        text.remove_prefix(length == 0 ? 1 : length);
    }
    return line;
}

std::string printable_key(std::string_view key) {
    return key.empty() ? "\"\"" : printable(key);
}

} // namespace file::inline abi
