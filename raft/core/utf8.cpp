#include "raft/core/utf8.h"

#include <utf8/unchecked.h>

#include <algorithm>
#include <iterator>

namespace raft::inline abi {

Character first_character(std::string_view text) {
    constexpr std::size_t kMaxBytes = 4;
    if (text.empty()) return {};
    if (const auto first = static_cast<unsigned char>(text.front()); first < 0x80U) return {first, 1};
    if (valid_utf8_length(text.substr(0, kMaxBytes)) == 0) return {kReplacementCharacter, 1};
    const char* end = text.data();
    const char32_t code = utf8::unchecked::next(end);
    return {code, static_cast<std::size_t>(end - text.data())};
}

void append_character(std::string& text, char32_t code) {
    utf8::unchecked::append(code, std::back_inserter(text));
}

std::size_t valid_utf8_length(std::string_view bytes) {
    // A large file is usually all ASCII, which this skips several times as fast.
    const auto first = std::ranges::find_if(bytes, [](char c) { return (c & 0x80) != 0; });
    return static_cast<std::size_t>(utf8::find_invalid(first, bytes.end()) - bytes.begin());
}

// The conversion that does not throw does not check either. But only valid text survives the way there and back.
std::variant<std::string, std::size_t> utf8_of(std::u16string units) {
    units += u' '; // utfcpp reads the unit after a leading surrogate, even at the end
    std::string text;
    utf8::unchecked::utf16to8(units.begin(), units.end(), std::back_inserter(text));
    text.resize(valid_utf8_length(text));
    std::u16string restored;
    utf8::unchecked::utf8to16(text.begin(), text.end(), std::back_inserter(restored));
    if (restored != units) return static_cast<std::size_t>(std::ranges::mismatch(units, restored).in1 - units.begin());
    text.pop_back();
    return text;
}

} // namespace raft::inline abi
