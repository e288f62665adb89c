#include "raft/file/text/csv_splitter.h"

namespace file::inline abi {

std::optional<CsvCell> CsvSplitter::next() {
    if (is_done_) return std::nullopt;
    CsvCell cell;
    if (quotes_ == CsvQuotes::AroundCell) cell.text = take_quoted_start();
    cell.text += take_rest_of_cell();
    cell.ends_record = !rest_.starts_with(separator_);
    is_done_ = rest_.empty();
    if (!is_done_) rest_.remove_prefix(rest_.starts_with("\r\n") ? 2 : 1);
    return cell;
}

// Returns the text between the quotes with which the cell begins, perhaps after spaces. It is empty if there are none.
std::string CsvSplitter::take_quoted_start() {
    const std::size_t first = rest_.find_first_not_of(' ');
    if (first == std::string_view::npos || rest_[first] != '"') return {};
    rest_.remove_prefix(first);
    std::string text;
    while (rest_.starts_with('"')) {
        const std::size_t closing_quote = rest_.find('"', 1);
        if (closing_quote == std::string_view::npos) break;
        text += rest_.substr(1, closing_quote - 1);
        rest_.remove_prefix(closing_quote + 1);
        const bool is_doubled = rest_.starts_with('"');
        if (is_doubled) text += '"';
    }
    return text;
}

// Stops before the separator or line end.
std::string CsvSplitter::take_rest_of_cell() {
    std::string text;
    bool is_quoted = false;
    for (; !rest_.empty(); rest_.remove_prefix(1)) {
        const char c = rest_.front();
        if (!is_quoted && (c == separator_ || c == '\r' || c == '\n')) break;
        if (c == '"' && quotes_ == CsvQuotes::Anywhere) {
            is_quoted = !is_quoted;
        } else {
            text += c;
        }
    }
    return text;
}

} // namespace file::inline abi
