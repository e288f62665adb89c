#include "raft/file/text/text_encoding.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdlib>
#include <optional>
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

// --- Guessing a legacy encoding ---

constexpr unsigned kFirstNonAscii = 0x80;

bool in_range(unsigned byte, unsigned first, unsigned last) {
    return byte >= first && byte <= last;
}

bool is_ascii_letter(unsigned byte) {
    return in_range(byte, 'a', 'z') || in_range(byte, 'A', 'Z');
}

// A position in a byte string.
struct ByteCursor {
    std::string_view bytes;
    std::size_t at;

    // Returns 0 outside the string.
    unsigned byte(int offset = 0) const {
        const std::size_t index = at + static_cast<std::size_t>(offset); // before the start, it wraps to a huge value
        return index < bytes.size() ? static_cast<unsigned char>(bytes[index]) : 0U;
    }

    // Returns whether an ASCII letter is nearby, as it is for an accented letter within a Latin word.
    bool in_latin_word() const {
        constexpr int kMaxAccentedInARow = 4;
        const auto has_latin = [this](int step) {
            int offset = step;
            while (byte(offset) >= kFirstNonAscii && std::abs(offset) < kMaxAccentedInARow)
                offset += step;
            return is_ascii_letter(byte(offset));
        };
        return has_latin(-1) || has_latin(1);
    }
};

// Dashes, typographic quotes and the no-break space have the same codes in all Windows code pages.
bool is_punctuation(unsigned byte) {
    return byte == 0x85 || in_range(byte, 0x91, 0x97) || byte == 0xA0 || byte == 0xAB || byte == 0xBB;
}

bool contains_byte(std::string_view characters, unsigned byte) {
    return characters.find(static_cast<char>(byte)) != std::string_view::npos;
}

// Bytes that are letters in these encodings but are different or rare characters in Windows-1252.
constexpr std::string_view kCentralEuropeanLetters =
    "\x8A\x8C\x8D\x8E\x8F\x9A\x9C\x9D\x9E\x9F\xA3\xA5\xAA\xAF\xB3\xB9\xBA\xBC\xBE\xBF"
    "\xC3\xC6\xC8\xCA\xCC\xCF\xD1\xD2\xD5\xD8\xD9\xDB\xDD"
    "\xE3\xE6\xE8\xEA\xEC\xEF\xF1\xF2\xF5\xF8\xF9\xFB\xFD";
constexpr std::string_view kTurkishLetters = "\xD0\xDD\xDE\xF0\xFD\xFE";

// Returns the length in bytes of the character at the cursor if it is a common one in the encoding, otherwise 0.
using CommonCharacterLength = std::size_t (*)(const ByteCursor& cursor);

std::size_t western_length(const ByteCursor& cursor) {
    const unsigned byte = cursor.byte();
    const bool is_letter = byte >= 0xC0 && !contains_byte(kTurkishLetters, byte);
    const bool is_alone = cursor.byte(-1) < kFirstNonAscii && cursor.byte(1) < kFirstNonAscii;
    if (is_punctuation(byte)) return 1;
    // Outside a word, a single non-ASCII byte is plausible, such as a currency sign, but a run of them is not.
    const bool is_common = cursor.in_latin_word() ? is_letter : is_alone;
    return is_common ? 1 : 0;
}

std::size_t central_european_length(const ByteCursor& cursor) {
    constexpr std::string_view kAsInWestern =
        "\xC1\xC2\xC4\xC7\xC9\xCB\xCD\xCE\xD3\xD4\xD6\xDA\xDC\xDF"
        "\xE1\xE2\xE4\xE7\xE9\xEB\xED\xEE\xF3\xF4\xF6\xFA\xFC";
    const bool is_letter =
        contains_byte(kCentralEuropeanLetters, cursor.byte()) || contains_byte(kAsInWestern, cursor.byte());
    return is_punctuation(cursor.byte()) || (is_letter && cursor.in_latin_word()) ? 1 : 0;
}

std::size_t turkish_length(const ByteCursor& cursor) {
    const bool is_letter =
        contains_byte(kTurkishLetters, cursor.byte()) || contains_byte("\xC7\xD6\xDC\xE7\xF6\xFC", cursor.byte());
    return is_punctuation(cursor.byte()) || (is_letter && cursor.in_latin_word()) ? 1 : 0;
}

// Upper-case letters count only at the start of a word.
std::size_t cyrillic_length(const ByteCursor& cursor) {
    const bool is_letter = cursor.byte() >= 0xE0 || (cursor.byte() >= 0xC0 && cursor.byte(-1) < 0xC0);
    return is_punctuation(cursor.byte()) || (is_letter && !cursor.in_latin_word()) ? 1 : 0;
}

// Accented lower-case letters have the codes of Cyrillic capitals. The final sigma occurs only at the end of a word.
std::size_t greek_length(const ByteCursor& cursor) {
    constexpr unsigned kFinalSigma = 0xF2;
    const unsigned byte = cursor.byte();
    const bool is_lower = in_range(byte, 0xDC, 0xDF) || in_range(byte, 0xE1, 0xF9) || in_range(byte, 0xFC, 0xFE);
    const bool is_upper = in_range(byte, 0xC1, 0xD9) && cursor.byte(-1) < 0xC0;
    const bool is_letter = byte == kFinalSigma ? cursor.byte(1) < kFirstNonAscii : is_lower || is_upper;
    return is_punctuation(byte) || (is_letter && !cursor.in_latin_word()) ? 1 : 0;
}

// The 3755 characters of level 1 of GB 2312, punctuation, and the letters of foreign names. GBK has the accented
// letters of Pinyin, and its extension GB 18030 has all others, in four bytes.
std::size_t gbk_length(const ByteCursor& cursor) {
    const bool has_four_bytes = in_range(cursor.byte(), 0x81, 0x84) && in_range(cursor.byte(1), '0', '9') &&
                                in_range(cursor.byte(2), 0x81, 0xFE) && in_range(cursor.byte(3), '0', '9');
    if (has_four_bytes) return 4;
    const bool is_pinyin = cursor.byte() == 0xA8 && in_range(cursor.byte(1), 0xA1, 0xBA);
    if (is_pinyin && cursor.in_latin_word()) return 2;
    const bool is_lead_byte = in_range(cursor.byte(), 0xB0, 0xD7) || cursor.byte() == 0xA1 || cursor.byte() == 0xA3;
    return is_lead_byte && in_range(cursor.byte(1), 0xA1, 0xFE) ? 2 : 0;
}

// The 5401 characters of level 1 of Big5.
std::size_t big5_length(const ByteCursor& cursor) {
    const bool has_trail_byte = in_range(cursor.byte(1), 0x40, 0x7E) || in_range(cursor.byte(1), 0xA1, 0xFE);
    return (in_range(cursor.byte(), 0xA4, 0xC6) || cursor.byte() == 0xA1) && has_trail_byte ? 2 : 0;
}

// Kana, the kanji of level 1, and punctuation.
std::size_t shift_jis_length(const ByteCursor& cursor) {
    const bool has_trail_byte = in_range(cursor.byte(1), 0x40, 0x7E) || in_range(cursor.byte(1), 0x80, 0xFC);
    const bool has_lead_byte = in_range(cursor.byte(), 0x81, 0x83) || in_range(cursor.byte(), 0x88, 0x97);
    return has_lead_byte && has_trail_byte ? 2 : 0;
}

// Kana, the kanji of level 1, and punctuation.
std::size_t euc_jp_length(const ByteCursor& cursor) {
    const bool is_lead_byte = in_range(cursor.byte(), 0xB0, 0xCF) || contains_byte("\xA1\xA4\xA5", cursor.byte());
    return is_lead_byte && in_range(cursor.byte(1), 0xA1, 0xFE) ? 2 : 0;
}

// Syllables of Hangul.
std::size_t euc_kr_length(const ByteCursor& cursor) {
    return in_range(cursor.byte(), 0xB0, 0xC8) && in_range(cursor.byte(1), 0xA1, 0xFE) ? 2 : 0;
}

template <const std::string_view& kCharacters>
bool has_any(std::string_view bytes) {
    return bytes.find_first_of(kCharacters) != std::string_view::npos;
}

// Looks for two adjacent kana. Without kana, text in these byte ranges is Chinese.
bool has_kana(std::string_view bytes) {
    const auto is_kana = [&](std::size_t at) {
        return contains_byte("\xA1\xA4\xA5", static_cast<unsigned char>(bytes[at]));
    };
    for (std::size_t at = 0; at + 2 < bytes.size(); ++at) {
        if (is_kana(at) && is_kana(at + 2)) return true;
    }
    return false;
}

struct Encoding {
    std::string_view name;
    CommonCharacterLength common_length;
    bool (*is_possible)(std::string_view bytes) = [](std::string_view) { return true; };
};

constexpr std::array kEncodings{
    Encoding{"Windows-1252", western_length},
    Encoding{"Windows-1250", central_european_length, has_any<kCentralEuropeanLetters>},
    Encoding{"Windows-1254", turkish_length, has_any<kTurkishLetters>},
    Encoding{"Windows-1251", cyrillic_length},
    Encoding{"Windows-1253", greek_length},
    Encoding{"GBK", gbk_length},
    Encoding{"Big5", big5_length},
    Encoding{"Shift-JIS", shift_jis_length},
    Encoding{"EUC-JP", euc_jp_length, has_kana},
    Encoding{"EUC-KR", euc_kr_length},
};

// Returns the share of non-ASCII bytes, in thousandths, that belong to common characters of the encoding.
std::size_t common_per_mille(std::string_view bytes, const Encoding& encoding) {
    if (!encoding.is_possible(bytes)) return 0;
    std::size_t common_bytes = 0;
    std::size_t total_bytes = 0;
    for (std::size_t at = 0; at < bytes.size();) {
        // Skip valid UTF-8: the file may be UTF-8 except for a single character.
        const raft::Character character = raft::first_character(bytes.substr(at));
        if (character.code != raft::kReplacementCharacter) {
            at += character.bytes;
            continue;
        }
        const std::size_t length = encoding.common_length({bytes, at});
        common_bytes += length;
        total_bytes += std::max<std::size_t>(length, 1);
        at += std::max<std::size_t>(length, 1);
    }
    return total_bytes == 0 ? 0 : common_bytes * 1000 / total_bytes;
}

// Guesses the encoding of text that is not UTF-8. Returns a name such as "GBK" or "Windows-1252", several names if they
// are equally likely, or an empty string if none fits. Files do not declare their encoding, so the best guess is the
// one in which most bytes decode to common characters. The byte ranges of common characters come from each encoding's
// code table.
std::string likely_encodings(std::string_view bytes) {
    // Control characters indicate a binary file such as an image or a program.
    constexpr std::string_view kAllowedControls = "\t\n\r\f";
    const auto is_control = [&](char c) {
        return c >= 0 && c < ' ' && kAllowedControls.find(c) == std::string_view::npos;
    };
    if (std::ranges::any_of(bytes, is_control)) return {};
    std::array<std::size_t, kEncodings.size()> shares{};
    std::ranges::transform(kEncodings, shares.begin(),
                           [&](const Encoding& encoding) { return common_per_mille(bytes, encoding); });
    const std::size_t best = std::ranges::max(shares);
    constexpr std::size_t kHalf = 500;
    if (best < kHalf) return {};
    std::string names;
    auto remaining = std::ranges::count(shares, best);
    for (std::size_t i = 0; i < shares.size(); ++i) {
        if (shares.at(i) != best) continue;
        names += kEncodings.at(i).name;
        --remaining;
        if (remaining > 0) names += remaining == 1 ? " or " : ", ";
    }
    return names;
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

std::string location_at_end_of(std::string_view before) {
    return "line " + std::to_string(1 + std::ranges::count(before, '\n'));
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

Problem encoding_problem(std::string_view text, std::size_t invalid_at) {
    const std::string likely = guess_encodings(text);
    return {location_at_end_of(text.substr(0, invalid_at)),
            (likely.empty() ? "is not UTF-8" : "is not UTF-8 but probably " + likely) +
                ", expected UTF-8: save the file again with the encoding UTF-8, which editors offer under \"Save as\""};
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
    if (invalid_at < bytes.size()) return encoding_problem(bytes, invalid_at);
    return bytes;
}

std::variant<std::string, Problem> decode_text(std::string bytes) {
    auto decoded = decode_unicode(std::move(bytes));
    if (auto* text = std::get_if<std::string>(&decoded)) strip_prose(*text);
    return decoded;
}

std::string guess_encodings(std::string_view bytes) {
    // A few lines are enough.
    constexpr std::size_t kSampleSize = 4096;
    const std::size_t line_break = bytes.rfind('\n', raft::valid_utf8_length(bytes));
    const std::size_t first_invalid_line = line_break == std::string_view::npos ? 0 : line_break + 1;
    return likely_encodings(bytes.substr(first_invalid_line, kSampleSize));
}

} // namespace file::inline abi
