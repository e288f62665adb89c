// Copies, decodes or hashes a text of many megabytes in steps.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

#include "app/system/resumable.h"

namespace app {

// Excel needs it to recognize UTF-8.
inline constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
inline constexpr std::string_view kUtf16LittleEndianMark = "\xFF\xFE";
inline constexpr std::string_view kUtf16BigEndianMark = "\xFE\xFF";

// `more` must not be a part of `text`.
Resumable<> append_long_text(std::string& text, std::string_view more);

struct InvalidLine {
    std::size_t number = 0; // from 1
};

// See file::decode_unicode().
Resumable<std::variant<std::string, InvalidLine>> decode_long_unicode(std::string_view bytes);

// See os::from_code_page().
Resumable<std::optional<std::string>> decode_long_code_page(std::string_view bytes, int code_page);

// Unicode's replacement character, which marks what could not be decoded.
inline constexpr std::string_view kUndecodedByte = "\uFFFD";

// Keeps the ASCII characters, and replaces the rest with kUndecodedByte. A byte-order mark selects UTF-16.
Resumable<std::string> decode_only_ascii(std::string_view bytes);

// Converts valid UTF-16 that has its byte-order mark to UTF-8, and leaves all other bytes as they are.
Resumable<> convert_utf16(std::string& bytes);

// Continues `hash` with the text. The result differs from that of hash_of_text(), so it must not be stored.
Resumable<std::uint64_t> hash_of_long_text(std::uint64_t hash, std::string_view text);

} // namespace app
