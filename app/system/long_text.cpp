#include "app/system/long_text.h"

#include <cstring>

#include "app/system/os/system.h"
#include "app/system/text_hash.h"
#include "raft/file/text/text_encoding.h"

namespace app {
namespace {

struct UnicodeForm {
    std::string_view mark;
    std::size_t unit_bytes = 1;

    // `bytes` must have at least one code unit.
    unsigned first_unit(std::string_view bytes) const {
        const auto byte = [&](std::size_t at) { return unsigned{static_cast<unsigned char>(bytes[at])}; };
        if (unit_bytes == 1) return byte(0);
        return mark == kUtf16BigEndianMark ? byte(0) << 8U | byte(1) : byte(1) << 8U | byte(0);
    }

    // Returns whether the text must not be cut before `bytes`, because that may split a character or CR LF.
    bool continues(std::string_view bytes) const {
        if (bytes.size() < unit_bytes) return false;
        const unsigned unit = first_unit(bytes);
        return unit == '\n' || (unit_bytes == 1 ? (unit & 0xC0U) == 0x80U : (unit & 0xFC00U) == 0xDC00U);
    }
};

UnicodeForm unicode_form_of(std::string_view bytes) {
    for (const std::string_view mark : {kUtf16LittleEndianMark, kUtf16BigEndianMark}) {
        if (bytes.starts_with(mark)) return {mark, 2};
    }
    return {kByteOrderMark, 1};
}

constexpr std::size_t kMaxCharacterBytes = 4; // in any encoding

// Removes about 64 KiB of whole characters from the start of `bytes`, and returns them.
std::string_view take_characters(std::string_view& bytes, const UnicodeForm& form) {
    std::size_t end = std::min(bytes.size(), kStepEffort.amount);
    while (end < kStepEffort.amount + kMaxCharacterBytes && form.continues(bytes.substr(end)))
        end += form.unit_bytes;
    const std::string_view characters = bytes.substr(0, end);
    bytes.remove_prefix(end);
    return characters;
}

// Like take_characters(), but returns them decoded. The cut is at a line end if one is near, because an accent may
// follow its letter. Elsewhere, only the decoder knows where a character ends.
std::optional<std::string> take_decoded(std::string_view& bytes, int code_page) {
    const std::size_t end =
        std::min(bytes.substr(0, 2 * kStepEffort.amount).find('\n', kStepEffort.amount), 2 * kStepEffort.amount);
    for (std::size_t more = 0; more < kMaxCharacterBytes; ++more) {
        const std::string_view part = bytes.substr(0, end + more);
        if (std::optional<std::string> text = os::from_code_page(std::string(part), code_page)) {
            bytes.remove_prefix(part.size());
            return text;
        }
    }
    return std::nullopt;
}

} // namespace

Resumable<> append_long_text(std::string& text, std::string_view more) {
    if (text.size() + more.size() > text.capacity()) {
        std::string larger; // growing would copy the text in one step
        larger.reserve(std::max(text.size() + more.size(), 2 * text.capacity()));
        co_await append_long_text(larger, text);
        text = std::move(larger);
    }
    for (std::size_t begin = 0; begin < more.size(); begin += kStepEffort.amount) {
        const std::string_view part = more.substr(begin, kStepEffort.amount);
        text += part;
        co_await Effort{part.size()};
    }
}

Resumable<std::variant<std::string, InvalidLine>> decode_long_unicode(std::string_view bytes) {
    const UnicodeForm form = unicode_form_of(bytes);
    if (bytes.starts_with(form.mark)) bytes.remove_prefix(form.mark.size());
    std::string text;
    text.reserve(bytes.size());
    std::size_t earlier_lines = 0;
    while (!bytes.empty()) {
        const auto decoded = file::decode_unicode(std::string(form.mark).append(take_characters(bytes, form)));
        if (const auto* problem = std::get_if<file::Problem>(&decoded))
            co_return InvalidLine{earlier_lines + std::stoul(problem->location.substr(std::strlen("line ")))};
        co_await append_long_text(text, std::get<std::string>(decoded));
        earlier_lines += static_cast<std::size_t>(std::ranges::count(std::get<std::string>(decoded), '\n'));
    }
    co_return text;
}

Resumable<std::optional<std::string>> decode_long_code_page(std::string_view bytes, int code_page) {
    std::string text;
    while (!bytes.empty()) {
        const std::optional<std::string> decoded = take_decoded(bytes, code_page);
        if (!decoded) co_return std::nullopt;
        co_await append_long_text(text, *decoded);
    }
    co_return text;
}

Resumable<std::string> decode_only_ascii(std::string_view bytes) {
    const UnicodeForm form = unicode_form_of(bytes);
    if (bytes.starts_with(form.mark)) bytes.remove_prefix(form.mark.size());
    std::string text;
    while (!bytes.empty()) {
        std::string part;
        for (auto rest = take_characters(bytes, form); rest.size() >= form.unit_bytes;) {
            const unsigned unit = form.first_unit(rest);
            rest.remove_prefix(form.unit_bytes);
            if (unit < 0x80) {
                part += static_cast<char>(unit);
            } else {
                part += kUndecodedByte;
            }
        }
        co_await append_long_text(text, part);
    }
    co_return text;
}

Resumable<> convert_utf16(std::string& bytes) {
    if (unicode_form_of(bytes).mark == kByteOrderMark) co_return;
    auto decoded = co_await decode_long_unicode(bytes);
    if (auto* text = std::get_if<std::string>(&decoded)) bytes = std::move(*text);
}

Resumable<std::uint64_t> hash_of_long_text(std::uint64_t hash, std::string_view text) {
    for (std::size_t begin = 0; begin < text.size(); begin += kStepEffort.amount) {
        const std::string_view part = text.substr(begin, kStepEffort.amount);
        hash = hash_of_text(hash, part);
        co_await Effort{part.size()};
    }
    co_return hash;
}

} // namespace app
