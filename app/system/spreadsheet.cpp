#include "app/system/spreadsheet.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "app/system/os/system.h"
#include "raft/core/join.h"
#include "raft/file/text/csv_splitter.h"
#include "raft/file/text/numbers.h"
#include "raft/file/text/text_encoding.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

// Adds the record to the sheet unless it is empty, and begins the next record in its place.
void end_record(Sheet& sheet, Sheet::Record& record) {
    const std::size_t next_line = record.line + 1;
    const auto has_text = [](const std::string& cell) { return cell.find_first_not_of(" \t") != std::string::npos; };
    if (std::ranges::any_of(record.cells, has_text)) sheet.records.push_back(std::move(record));
    record = {.line = next_line};
}

// Records how much of the sheet has been read, and whether that is too much.
void update_sheet_size(Sheet& sheet, std::size_t cells, std::size_t text_bytes, std::size_t max_size) {
    constexpr std::size_t kBytesPerCell = 16;
    sheet.size = text_bytes + cells * kBytesPerCell;
    sheet.is_cut_off = cells > kMaxSheetCells || sheet.size > max_size;
}

// --- CSV ---

// Excel saves CSV in the system's code page. A wrong guess garbles only names, since ids and hand-ins are ASCII.
std::string decoded_csv(const std::string& bytes) {
    auto decoded = file::decode_unicode(bytes);
    if (auto* text = std::get_if<std::string>(&decoded)) return std::move(*text);
    constexpr auto kCodePages = std::to_array<std::pair<std::string_view, int>>({{"GBK", 936},
                                                                                 {"GBK", os::kGb18030},
                                                                                 {"1252", 1252},
                                                                                 {"1250", 1250},
                                                                                 {"1254", 1254},
                                                                                 {"1251", 1251},
                                                                                 {"1253", 1253},
                                                                                 {"Big5", 950},
                                                                                 {"Shift-JIS", 932}});
    const std::string likely = file::guess_encodings(bytes);
    for (const auto& [name, code_page] : kCodePages) {
        if (!likely.empty() && likely.find(name) == std::string::npos) continue;
        if (auto text = os::from_code_page(bytes, code_page)) return std::move(*text);
    }
    return bytes;
}

// Returns the commonest separator outside quotes, in the first line that has any.
char separator_of(std::string_view text) {
    constexpr std::string_view kSeparators = ",;\t";
    std::string found;
    bool is_quoted = false;
    for (const char c : text) {
        if (c == '"') is_quoted = !is_quoted;
        if (is_quoted) continue;
        if (c == '\n' && !found.empty()) break;
        if (kSeparators.find(c) != std::string_view::npos) found += c;
    }
    return *std::ranges::max_element(kSeparators, {}, [&](char c) { return std::ranges::count(found, c); });
}

std::string quoted_cell(std::string_view text) {
    std::string cell = "\"";
    for (const char c : text) {
        if (c == '"') cell += '"';
        cell += c;
    }
    return cell + '"';
}

// --- SpreadsheetML ---

struct XmlTag {
    std::string_view name; // without a namespace prefix; empty for an end tag
    std::string_view attributes;
    std::string_view text; // up to the next tag

    std::string_view attribute(const std::string& key) const {
        const std::string opening = ' ' + key + "=\"";
        const std::size_t at = attributes.find(opening);
        if (at == std::string_view::npos) return "";
        const std::string_view rest = attributes.substr(at + opening.size());
        return rest.substr(0, rest.find('"'));
    }
};

// Removes the next tag from `xml` and returns it. Callers need only start tags, because their elements do not nest in
// themselves.
std::optional<XmlTag> take_tag(std::string_view& xml) {
    const std::size_t begin = xml.find('<');
    const std::size_t end = xml.find('>', begin);
    if (end == std::string_view::npos) return std::nullopt;
    const std::string_view tag = xml.substr(begin + 1, end - begin - 1);
    const std::string_view name = tag.substr(0, tag.find_first_of(" /\r\n"));
    xml.remove_prefix(end + 1);
    const std::size_t colon = name.find(':');
    const std::string_view local_name = colon == std::string_view::npos ? name : name.substr(colon + 1);
    return XmlTag{.name = local_name, .attributes = tag, .text = xml.substr(0, xml.find('<'))};
}

std::string unescaped(std::string_view xml) {
    constexpr std::string_view kCarriageReturn = "_x000D_";
    std::string text;
    while (!xml.empty()) {
        raft::Character next = file::first_entity(xml);
        if (xml.starts_with(kCarriageReturn)) next = {'\r', kCarriageReturn.size()};
        if (next.bytes == 0) next = raft::first_character(xml);
        raft::append_character(text, next.code);
        xml.remove_prefix(next.bytes);
    }
    return text;
}

std::size_t number_or(std::string_view text, std::size_t fallback) {
    std::size_t number = fallback;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

// Returns 28 for "AB7".
std::size_t column_number(std::string_view reference) {
    constexpr std::size_t kMaxColumnLetters = 3; // Excel's last column is XFD
    std::size_t number = 0;
    for (const char c : reference.substr(0, kMaxColumnLetters)) {
        if (c >= 'A' && c <= 'Z') number = number * 26 + static_cast<std::size_t>(c - 'A') + 1;
    }
    return number;
}

// Returns what a spreadsheet shows for the value of a cell whose attribute "t" is `type`.
std::string xlsx_value_text(std::string_view value, std::string_view type, const std::vector<std::string>& strings) {
    if (type == "s") {
        const std::size_t index = number_or(value, strings.size());
        if (index < strings.size()) return strings[index];
    } else if (type.empty() || type == "n") {
        // Some programs store the student number 20261234 as 2.0261234E7.
        constexpr std::size_t kMaxIntegerDigits = 20;
        const auto integer = file::scaled_integer(value, 0, kMaxIntegerDigits);
        if (const auto* digits = std::get_if<std::string>(&integer)) return *digits;
    }
    return unescaped(value);
}

} // namespace

Sheet read_csv(const std::string& bytes, std::size_t max_size) {
    const std::string decoded = decoded_csv(bytes);
    std::string_view text = decoded;
    Sheet sheet{.separator = separator_of(text), .has_byte_order_mark = bytes.starts_with(kByteOrderMark)};
    if (text.starts_with("sep=")) text.remove_prefix(text.find('\n') + 1); // a hint for Excel, which hides it
    file::CsvSplitter splitter(text, sheet.separator);
    Sheet::Record record{.line = 1};
    std::size_t cell_count = 0;
    std::size_t text_bytes = 0;
    while (std::optional<file::CsvCell> cell = splitter.next()) {
        ++cell_count;
        text_bytes += cell->text.size();
        update_sheet_size(sheet, cell_count, text_bytes, max_size);
        if (sheet.is_cut_off) break;
        record.cells.push_back(std::move(cell->text));
        if (cell->ends_record) end_record(sheet, record);
    }
    return sheet;
}

// Each <si> is a string, whose text may be spread over several <t>.
std::optional<std::vector<std::string>> read_shared_strings(std::string_view xml) {
    std::vector<std::string> strings;
    while (const std::optional<XmlTag> tag = take_tag(xml)) {
        if (tag->name == "si") strings.emplace_back();
        if (strings.size() > kMaxSheetCells) return std::nullopt;
        if (tag->name == "t" && !strings.empty()) strings.back() += unescaped(tag->text);
    }
    return strings;
}

// A cell is <c r="B7">, with its value in <v> or its text in <t>. With t="s", the value is an index into `strings`.
// Empty rows and cells may be left out, so "r" gives the position.
Sheet read_xlsx_sheet(std::string_view sheet_xml, const std::vector<std::string>& strings, std::size_t max_size) {
    Sheet sheet;
    Sheet::Record record;
    std::size_t cells = 0;
    std::size_t bytes = 0;
    std::string_view type;
    for (auto tag = take_tag(sheet_xml); tag && !sheet.is_cut_off; tag = take_tag(sheet_xml)) {
        if (tag->name == "row") {
            cells += record.cells.size();
            end_record(sheet, record);
            record.line = number_or(tag->attribute("r"), record.line);
        } else if (tag->name == "c") {
            record.cells.resize(std::max(record.cells.size() + 1, column_number(tag->attribute("r"))));
            type = tag->attribute("t");
        } else if ((tag->name == "v" || tag->name == "t") && !record.cells.empty()) {
            const std::string text = xlsx_value_text(tag->text, type, strings);
            record.cells.back() += text;
            bytes += text.size();
        }
        update_sheet_size(sheet, cells + record.cells.size(), bytes, max_size);
    }
    end_record(sheet, record);
    return sheet;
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

std::string write_csv(const Sheet& sheet) {
    const std::string special{sheet.separator, '"', '\r', '\n'};
    const auto quoted_if_needed = [&](const std::string& cell) {
        return cell.find_first_of(special) == std::string::npos ? cell : quoted_cell(cell);
    };
    std::string csv(sheet.has_byte_order_mark ? kByteOrderMark : "");
    for (const Sheet::Record& record : sheet.records)
        csv += raft::join(record.cells, std::string{sheet.separator}, quoted_if_needed) + "\r\n";
    return csv;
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
    return quoted_cell(plain);
}

} // namespace app
