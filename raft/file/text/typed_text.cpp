#include "raft/file/text/typed_text.h"

#include "raft/core/utf8.h"

namespace file::inline abi {
namespace {

constexpr char32_t kFullWidthOffset = 0xFF00 - 0x20; // from ASCII to full-width characters
constexpr char32_t kMinus = 0x2212;                  // the minus sign that the UI displays

// Spaces from web pages and Chinese keyboards, and invisible characters.
bool is_unicode_space(char32_t code) {
    constexpr char32_t kNoBreak = 0xA0;
    constexpr char32_t kNarrowNoBreak = 0x202F;
    constexpr char32_t kIdeographic = 0x3000;
    constexpr char32_t kByteOrderMark = 0xFEFF;
    return code == kNoBreak || (code >= 0x2000 && code <= 0x200B) || code == kNarrowNoBreak || code == kIdeographic ||
           code == kByteOrderMark;
}

} // namespace

char to_ascii(char32_t code) {
    if (code < 0x80) return static_cast<char>(code);
    if (is_unicode_space(code)) return ' ';
    if (code == kMinus) return '-';
    return code >= 0xFF01 && code <= 0xFF5E ? static_cast<char>(code - kFullWidthOffset) : '\0';
}

std::string normalize_text(std::string_view typed) {
    // Fast path: nearly all names are plain ASCII, and a trace has millions of them.
    if (std::ranges::all_of(typed, [](char c) { return c > ' ' && c <= '~'; })) return std::string(typed);
    std::string text;
    text.reserve(typed.size());
    while (!typed.empty()) {
        const raft::Character next = raft::first_character(typed);
        if (const char ascii = to_ascii(next.code); ascii != 0) {
            text += ascii;
        } else {
            text += typed.substr(0, next.bytes);
        }
        typed.remove_prefix(next.bytes);
    }
    constexpr std::string_view kWhitespace = " \t\r\n";
    text.erase(0, std::min(text.size(), text.find_first_not_of(kWhitespace)));
    text.resize(text.find_last_not_of(kWhitespace) + 1);
    return text;
}

std::string normalize_spaces(std::string_view text) {
    if (std::ranges::all_of(text, [](char c) { return c >= 0; })) return std::string(text);
    std::string plain;
    plain.reserve(text.size());
    while (!text.empty()) {
        const raft::Character next = raft::first_character(text);
        plain += is_unicode_space(next.code) ? " " : text.substr(0, next.bytes);
        text.remove_prefix(next.bytes);
    }
    return plain;
}

std::string normalize_name(std::string_view typed) {
    std::string name = normalize_text(typed);
    for (char& c : name) {
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    }
    return name;
}

std::vector<std::string_view> split_at(std::string_view text, char separator) {
    std::vector<std::string_view> parts;
    for (std::size_t begin = 0; begin <= text.size(); begin += parts.back().size() + 1)
        parts.push_back(text.substr(begin, text.find(separator, begin) - begin));
    return parts;
}

bool is_same_name(std::string_view a, std::string_view b) {
    return a == b || normalize_name(a) == normalize_name(b);
}

} // namespace file::inline abi
