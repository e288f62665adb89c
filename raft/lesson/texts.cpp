#include "raft/lesson/texts.h"

#include <algorithm>

namespace lesson::inline abi {
namespace {

constexpr std::string_view kBoldMarker = "**";

} // namespace

std::vector<Span> spans(std::string_view text) {
    std::vector<Span> spans;
    bool bold = false;
    while (true) {
        const std::size_t marker = text.find(kBoldMarker);
        const std::string_view piece = text.substr(0, marker);
        if (!piece.empty()) spans.push_back({piece, bold});
        if (marker == std::string_view::npos) return spans;
        text.remove_prefix(marker + kBoldMarker.size());
        bold = !bold;
    }
}

std::string strip_markup(std::string_view text) {
    std::string result;
    for (const Span& span : spans(text))
        result += span.text;
    return result;
}

std::size_t count_characters(std::string_view text) {
    const auto begins_utf8_character = [](char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) != 0x80; };
    return static_cast<std::size_t>(std::ranges::count_if(text, begins_utf8_character));
}

} // namespace lesson::inline abi
