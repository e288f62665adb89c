#include "app/system/long_text.h"

#include "app/system/os/system.h"
#include "app/system/text_hash.h"
#include "raft/file/text/text_encoding.h"

namespace app {
namespace {

using namespace std::string_view_literals;

struct UnicodeForm {
    std::string_view mark;
    std::string_view newline;
};

UnicodeForm unicode_form_of(std::string_view bytes) {
    if (bytes.starts_with("\xFF\xFE")) return {"\xFF\xFE", "\n\0"sv};
    if (bytes.starts_with("\xFE\xFF")) return {"\xFE\xFF", "\0\n"sv};
    return {kByteOrderMark, "\n"};
}

// Removes about 64 KiB of whole lines from the start of `bytes`, and returns them. This never splits a character.
std::string_view take_lines(std::string_view& bytes, std::string_view newline) {
    std::size_t end = bytes.find(newline, kStepEffort.amount);
    while (end != std::string_view::npos && end % newline.size() != 0)
        end = bytes.find(newline, end + 1);
    const std::string_view lines = end == std::string_view::npos ? bytes : bytes.substr(0, end + newline.size());
    bytes.remove_prefix(lines.size());
    return lines;
}

} // namespace

Resumable<std::variant<std::string, InvalidLine>> decode_long_unicode(std::string_view bytes) {
    const UnicodeForm form = unicode_form_of(bytes);
    if (bytes.starts_with(form.mark)) bytes.remove_prefix(form.mark.size());
    std::string text;
    text.reserve(bytes.size());
    std::size_t earlier_lines = 0;
    while (!bytes.empty()) {
        const std::string_view lines = take_lines(bytes, form.newline);
        const auto decoded = file::decode_unicode(std::string(form.mark).append(lines));
        if (const auto* problem = std::get_if<file::Problem>(&decoded))
            co_return InvalidLine{earlier_lines + std::stoul(problem->location.substr("line "sv.size()))};
        text += std::get<std::string>(decoded);
        earlier_lines += static_cast<std::size_t>(std::ranges::count(std::get<std::string>(decoded), '\n'));
        co_await Effort{lines.size()};
    }
    co_return text;
}

Resumable<std::optional<std::string>> decode_long_code_page(std::string_view bytes, int code_page) {
    std::string text;
    while (!bytes.empty()) {
        const std::string_view lines = take_lines(bytes, "\n");
        const std::optional<std::string> decoded = os::from_code_page(std::string(lines), code_page);
        if (!decoded) co_return std::nullopt;
        text += *decoded;
        co_await Effort{lines.size()};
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
