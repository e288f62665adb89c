#include "raft/file/text/csv_splitter.h"

#include <utility>

namespace file::inline abi {
namespace {

constexpr std::size_t kMaxPlainPartBytes = std::size_t{1} << 16U;

} // namespace

std::optional<CsvCell> CsvSplitter::next() {
    if (is_done_) return std::nullopt;
    for (std::string text;;) {
        const CsvPart part = next_part();
        text += part.text;
        if (part.ends_cell) return CsvCell{std::move(text), part.ends_record};
    }
}

CsvPart CsvSplitter::next_part() {
    if (std::exchange(is_at_start_of_cell_, false) && quotes_ == CsvQuotes::AroundCell) {
        const std::size_t first = rest_.substr(0, kMaxPlainPartBytes).find_first_not_of(' ');
        is_at_opening_quote_ = first != std::string_view::npos && rest_[first] == '"';
        if (is_at_opening_quote_) rest_.remove_prefix(first);
    }
    if (const std::optional<std::string_view> quoted = take_quoted_part()) return {*quoted};
    return take_plain_part();
}

// Returns the text up to the next quote. If that quote is doubled, the text includes it, and the second one opens the
// next part.
std::optional<std::string_view> CsvSplitter::take_quoted_part() {
    if (!std::exchange(is_at_opening_quote_, false)) return std::nullopt;
    const std::size_t closing_quote = rest_.find('"', 1);
    if (closing_quote == std::string_view::npos) return std::nullopt;
    is_at_opening_quote_ = rest_.substr(closing_quote + 1).starts_with('"');
    const std::string_view text = rest_.substr(1, is_at_opening_quote_ ? closing_quote : closing_quote - 1);
    rest_.remove_prefix(closing_quote + 1);
    return text;
}

CsvPart CsvSplitter::take_plain_part() {
    const auto ends_part = [&](char c) {
        if (c == '"') return quotes_ == CsvQuotes::Anywhere;
        return !is_quoted_ && (c == separator_ || c == '\r' || c == '\n');
    };
    std::size_t size = 0;
    while (size < rest_.size() && size < kMaxPlainPartBytes && !ends_part(rest_[size]))
        ++size;
    CsvPart part{rest_.substr(0, size)};
    rest_.remove_prefix(size);
    if (size == kMaxPlainPartBytes) return part;
    if (rest_.starts_with('"')) {
        is_quoted_ = !is_quoted_;
    } else {
        part.ends_cell = true;
        part.ends_record = !rest_.starts_with(separator_);
        is_at_start_of_cell_ = true;
        is_done_ = rest_.empty();
    }
    if (!is_done_) rest_.remove_prefix(rest_.starts_with("\r\n") ? 2 : 1);
    return part;
}

} // namespace file::inline abi
