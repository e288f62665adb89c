#include "app/system/spreadsheet.h"

#include <algorithm>

#include "raft/file/text/csv_splitter.h"
#include "raft/file/text/problem.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

constexpr std::size_t kBytesPerCell = 16;

// Separators, quotes and line ends are the same in every legacy encoding, and are never part of another character. So a
// file that cannot be decoded still has its cells, and those in ASCII are right: addresses, numbers and hand-ins.
Resumable<std::string> decoded_csv(std::string_view bytes, const LegacyEncoding* encoding, Sheet& sheet) {
    auto unicode = co_await decode_long_unicode(bytes);
    if (auto* text = std::get_if<std::string>(&unicode)) co_return std::move(*text);
    sheet.legacy_place = "line " + std::to_string(std::get<InvalidLine>(unicode).number);
    if (encoding != nullptr) {
        std::optional<std::string> text = co_await decode_long_code_page(bytes, encoding->code_page);
        if (text) co_return std::move(*text);
    }
    sheet.is_decoded = false;
    co_return co_await decode_only_ascii(bytes);
}

std::string with_doubled_quotes(std::string_view text) {
    std::string doubled;
    for (const char c : text) {
        if (c == '"') doubled += '"';
        doubled += c;
    }
    return doubled;
}

Resumable<> append_cell(std::string& csv, std::string_view cell, char separator) {
    const auto is_special = [&](char c) { return c == separator || c == '"' || c == '\r' || c == '\n'; };
    const bool is_quoted = cell.size() > kStepEffort.amount || std::ranges::any_of(cell, is_special);
    if (is_quoted) csv += '"';
    for (std::size_t begin = 0; begin < cell.size(); begin += kStepEffort.amount) {
        const std::string part = with_doubled_quotes(cell.substr(begin, kStepEffort.amount));
        co_await append_long_text(csv, part);
    }
    if (is_quoted) csv += '"';
    co_await Effort{kBytesPerCell};
}

} // namespace

Effort Sheet::Record::effort() const {
    Effort total = kRowEffort;
    for (const std::string& cell : cells)
        total.amount += kBytesPerCell + cell.size();
    return total;
}

void Sheet::end_record(Record& record) {
    const std::size_t next_line = record.line + 1;
    constexpr std::size_t kMaxBlankBytes = std::size_t{1} << 20U; // searching more would take too long for one step
    const auto has_text = [](const std::string& cell) {
        return cell.size() > kMaxBlankBytes || cell.find_first_not_of(" \t") != std::string::npos;
    };
    if (std::ranges::any_of(record.cells, has_text)) records.push_back(std::move(record));
    record = {.line = next_line};
}

void Sheet::update_size(std::size_t cells, std::size_t text_bytes, std::size_t max_size) {
    size = text_bytes + cells * kBytesPerCell;
    is_cut_off = cells > kMaxSheetCells || size > max_size;
}

char separator_of(std::string_view text) {
    constexpr std::string_view kSeparators = ",;\t";
    constexpr std::size_t kMaxSearchedBytes = std::size_t{1} << 20U;
    std::string found;
    bool is_quoted = false;
    for (const char c : text.substr(0, kMaxSearchedBytes)) {
        if (c == '"') is_quoted = !is_quoted;
        if (is_quoted) continue;
        if (c == '\n' && !found.empty()) break;
        if (kSeparators.find(c) != std::string_view::npos) found += c;
    }
    return *std::ranges::max_element(kSeparators, {}, [&](char c) { return std::ranges::count(found, c); });
}

Resumable<Sheet> read_csv(std::string_view bytes, const LegacyEncoding* encoding, std::size_t max_size) {
    Sheet sheet{.has_byte_order_mark = bytes.starts_with(kByteOrderMark)};
    const std::string decoded = co_await decoded_csv(bytes, encoding, sheet);
    std::string_view text = decoded;
    sheet.separator = separator_of(text);
    if (text.starts_with("sep=")) text.remove_prefix(text.find('\n') + 1); // a hint for Excel, which hides it
    file::CsvSplitter splitter(text, sheet.separator);
    Sheet::Record record{.line = 1};
    std::size_t cell_count = 0;
    std::size_t text_bytes = 0;
    for (std::string cell; !splitter.is_done();) {
        const file::CsvPart part = splitter.next_part();
        co_await append_long_text(cell, part.text);
        co_await Effort{kBytesPerCell};
        text_bytes += part.text.size();
        if (part.ends_cell) ++cell_count;
        sheet.update_size(cell_count, text_bytes, max_size);
        if (sheet.is_cut_off) break;
        if (part.ends_cell) record.cells.push_back(std::exchange(cell, {}));
        if (part.ends_record) sheet.end_record(record);
    }
    co_return sheet;
}

Resumable<Sheet> copy_of(const Sheet& sheet) {
    Sheet copy{{},
               sheet.separator,
               sheet.has_byte_order_mark,
               sheet.size,
               sheet.is_cut_off,
               sheet.legacy_place,
               sheet.is_decoded};
    for (const Sheet::Record& record : sheet.records) {
        copy.records.push_back({.line = record.line});
        for (const std::string& cell : record.cells) {
            co_await append_long_text(copy.records.back().cells.emplace_back(), cell);
            co_await Effort{kBytesPerCell};
        }
    }
    co_return copy;
}

std::optional<double> decimal_in(std::string_view cell) {
    constexpr std::size_t kMaxNumberBytes = 40;
    if (cell.size() > kMaxNumberBytes) return std::nullopt;
    std::optional<double> digits;
    double divisor = 1;
    bool has_separator = false;
    for (const char c : file::normalize_text(cell)) {
        if (c == '.' || c == ',') {
            has_separator = true;
            divisor = 1;
        } else if (c >= '0' && c <= '9') {
            digits = 10 * digits.value_or(0) + (c - '0');
            if (has_separator) divisor *= 10;
        } else if (c != ' ') {
            return std::nullopt;
        }
    }
    return digits ? std::optional(*digits / divisor) : std::nullopt;
}

Resumable<std::string> write_csv(const Sheet& sheet) {
    std::string csv(sheet.has_byte_order_mark ? kByteOrderMark : "");
    for (const Sheet::Record& record : sheet.records) {
        for (const std::string& cell : record.cells) {
            if (&cell != &record.cells.front()) csv += sheet.separator;
            co_await append_cell(csv, cell, sheet.separator);
        }
        csv += "\r\n";
    }
    co_return csv;
}

// An apostrophe keeps the text from being run as a formula. What would be read as
// a date, or lose digits as a number, is written as a constant string: ="007".
std::string csv_text(std::string_view text) {
    constexpr std::size_t kMaxShownDigits = 11; // a longer number is shown with an exponent
    constexpr std::size_t kMaxCellLength = 1000;
    std::string plain = file::printable(text, kMaxCellLength);
    const std::string normalized = file::normalize_name(plain);
    const bool is_plain_number = plain.find_first_not_of("0123456789") == std::string::npos &&
                                 !plain.starts_with('0') && plain.size() <= kMaxShownDigits;
    const bool looks_like_value = normalized == "true" || normalized == "false" ||
                                  normalized.find_first_not_of("0123456789.,:/-e %") == std::string::npos;
    const bool looks_like_formula = normalized.find_first_of("=+-@") == 0;
    if (looks_like_formula) {
        plain.insert(0, "'");
    } else if (looks_like_value && !is_plain_number) {
        plain = "=\"" + plain + '"';
    }
    return '"' + with_doubled_quotes(plain) + '"';
}

} // namespace app
