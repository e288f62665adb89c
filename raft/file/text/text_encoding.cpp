#include "raft/file/text/text_encoding.h"

#include <algorithm>
#include <string_view>

#include "raft/core/utf8.h"
#include "raft/file/text/json_value.h"

namespace file::inline abi {
namespace {

// --- Prose around the code ---

// Returns whether the line starts like JSON rather than like a sentence.
bool looks_like_json(std::string_view line) {
    const std::size_t first = line.find_first_not_of(" \t");
    return first != std::string_view::npos && std::string_view("{}[]\",").find(line[first]) != std::string_view::npos;
}

bool is_blank_or_comment(std::string_view line) {
    const std::size_t first = line.find_first_not_of(" \t\r");
    return first == std::string_view::npos || line[first] == '#' || line.substr(first).starts_with("//");
}

std::string_view take_line(std::string_view& text) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    return line;
}

// Returns whether the JSON starts after the first Markdown fence. If not, the fence only closes it, or the text is not
// JSON.
bool has_fenced_json(std::string_view text) {
    bool in_code = false;
    while (!text.empty()) {
        const std::string_view line = take_line(text);
        if (looks_like_json(line)) return in_code;
        if (in_code && !is_blank_or_comment(line)) return false;
        in_code = in_code || is_fence(line);
    }
    return false;
}

// Removes everything but the code from a text that was copied from a web page or a chat. Line numbers are preserved.
//
//   Copy this:
//   ```json
//   { "raftarium": 1 }
//   ```
void strip_prose(std::string& text) {
    if (!has_fenced_json(text)) return;
    std::string code;
    bool in_code = false;
    for (std::string_view rest = text; !rest.empty();) {
        const std::string_view line = take_line(rest);
        if (is_fence(line)) {
            in_code = !in_code;
        } else if (in_code || looks_like_json(line)) {
            code += line;
        }
        if (!rest.empty() || text.ends_with('\n')) code += '\n';
    }
    text = std::move(code);
}

// --- Decoding ---

constexpr std::string_view kUtf8Mark = "\xEF\xBB\xBF";
constexpr std::string_view kLittleEndianMark = "\xFF\xFE";
constexpr std::string_view kBigEndianMark = "\xFE\xFF";

// Replaces each lone CR with LF. CRLF stays, so no offset changes.
void normalize_line_endings(std::string& text) {
    for (std::size_t at = text.find('\r'); at != std::string::npos; at = text.find('\r', at + 1)) {
        if (at + 1 == text.size() || text[at + 1] != '\n') text[at] = '\n';
    }
}

// `bytes` begins with the byte-order mark.
std::variant<std::string, Problem> decode_utf16(std::string_view bytes) {
    const std::size_t high = bytes.starts_with(kBigEndianMark) ? 0 : 1;
    std::u16string units;
    const auto byte = [&](std::size_t at) { return unsigned{static_cast<unsigned char>(bytes[at])}; };
    for (std::size_t at = 2; at + 1 < bytes.size(); at += 2)
        units += static_cast<char16_t>(byte(at + high) << 8U | byte(at + 1 - high));
    auto text = raft::utf8_of(units);
    if (const auto* invalid_at = std::get_if<std::size_t>(&text)) {
        units.resize(*invalid_at);
    } else if (bytes.size() % 2 == 0) {
        return std::get<std::string>(std::move(text));
    }
    return Problem{"line " + std::to_string(1 + std::ranges::count(units, u'\n')),
                   "an incomplete UTF-16 character, expected the whole file in UTF-16 or UTF-8"};
}

} // namespace

std::variant<std::string, Problem> decode_unicode(std::string bytes) {
    if (bytes.starts_with(kLittleEndianMark) || bytes.starts_with(kBigEndianMark)) {
        auto text = decode_utf16(bytes);
        if (std::holds_alternative<Problem>(text)) return text;
        bytes = std::get<std::string>(std::move(text));
    } else if (bytes.starts_with(kUtf8Mark)) {
        bytes.erase(0, kUtf8Mark.size());
    }
    const std::size_t invalid_at = raft::valid_utf8_length(bytes);
    normalize_line_endings(bytes);
    if (invalid_at == bytes.size()) return bytes;
    bytes.resize(invalid_at);
    return Problem{"line " + std::to_string(1 + std::ranges::count(bytes, '\n')),
                   "is not UTF-8, so its encoding is ambiguous, expected the file to be saved as UTF-8, "
                   "which editors offer under \"Save as\""};
}

std::variant<std::string, Problem> decode_text(std::string bytes) {
    auto decoded = decode_unicode(std::move(bytes));
    if (auto* text = std::get_if<std::string>(&decoded)) strip_prose(*text);
    return decoded;
}

} // namespace file::inline abi
