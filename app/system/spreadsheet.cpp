#include "app/system/spreadsheet.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "app/system/file_system.h"
#include "app/system/os/system.h"
#include "raft/file/text/text_encoding.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

void add_unless_empty(Sheet& sheet, Sheet::Record record) {
    const auto has_text = [](const std::string& cell) { return cell.find_first_not_of(" \t") != std::string::npos; };
    if (std::ranges::any_of(record.cells, has_text)) sheet.records.push_back(std::move(record));
}

// --- CSV ---

// Excel saves CSV in the system's code page. A wrong guess garbles only names, since ids and hand-ins are ASCII.
std::string decoded_csv(const std::string& bytes) {
    auto decoded = file::decode_text(bytes);
    if (auto* text = std::get_if<std::string>(&decoded)) return std::move(*text);
    constexpr auto kCodePages = std::to_array<std::pair<std::string_view, int>>({{"GBK", 936},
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

// Returns the commonest one outside quotes in the first line that has any.
char separator_of(std::string_view text) {
    constexpr std::string_view kSeparators = ",;\t";
    std::string found;
    bool is_quoted = false;
    for (const char c : text) {
        is_quoted ^= c == '"';
        if (!is_quoted && c == '\n' && !found.empty()) break;
        if (!is_quoted && kSeparators.find(c) != std::string_view::npos) found += c;
    }
    return *std::ranges::max_element(kSeparators, {}, [&](char c) { return std::ranges::count(found, c); });
}

// Leaves the separator or line end in `text`.
std::string take_cell(std::string_view& text, char separator) {
    std::string cell;
    if (const std::size_t first = text.find_first_not_of(' '); first < text.size() && text[first] == '"')
        text.remove_prefix(first);
    while (text.starts_with('"')) {
        const std::size_t end = text.find('"', 1);
        if (end == std::string_view::npos) break;
        cell += text.substr(1, end - 1);
        text.remove_prefix(end + 1);
        if (text.starts_with('"')) cell += '"';
    }
    const std::string_view rest = text.substr(0, text.find_first_of(std::string{separator, '\r', '\n'}));
    text.remove_prefix(rest.size());
    return cell.append(rest);
}

std::string quoted_cell(std::string_view text) {
    std::string cell = "\"";
    for (const char c : text)
        cell.append(c == '"' ? 2 : 1, c);
    return cell + '"';
}

// --- SpreadsheetML ---

struct XmlTag {
    std::string_view name; // without a namespace prefix; empty for an end tag
    std::string_view attributes;
    std::string_view text; // up to the next tag

    std::string_view attribute(const std::string& key) const {
        const std::size_t at = attributes.find(' ' + key + "=\"");
        const std::string_view rest = at == std::string_view::npos ? "" : attributes.substr(at + key.size() + 3);
        return rest.substr(0, rest.find('"'));
    }
};

// Start tags suffice, because the elements of interest do not nest in themselves.
std::optional<XmlTag> take_tag(std::string_view& xml) {
    const std::size_t begin = xml.find('<');
    const std::size_t end = xml.find('>', begin);
    if (end == std::string_view::npos) return std::nullopt;
    const std::string_view tag = xml.substr(begin + 1, end - begin - 1);
    const std::string_view name = tag.substr(0, tag.find_first_of(" /\r\n"));
    xml.remove_prefix(end + 1);
    return XmlTag{name.substr(name.find(':') + 1), tag, xml.substr(0, xml.find('<'))};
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

std::size_t number_or(std::string_view text, std::size_t number) {
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

// Returns 28 for "AB7".
std::size_t column_number(std::string_view reference) {
    std::size_t number = 0;
    for (const char c : reference.substr(0, 3)) {
        if (c >= 'A' && c <= 'Z') number = number * 26 + static_cast<std::size_t>(c - 'A') + 1;
    }
    return number;
}

} // namespace

Sheet read_csv(const std::string& bytes) {
    const std::string decoded = decoded_csv(bytes);
    std::string_view text = decoded;
    Sheet sheet{.separator = separator_of(text), .has_byte_order_mark = bytes.starts_with(kByteOrderMark)};
    if (text.starts_with("sep=")) text.remove_prefix(text.find('\n') + 1); // a hint for Excel, which hides it
    Sheet::Record record{1};
    for (std::size_t cells = 1; !sheet.is_cut_off; sheet.is_cut_off = ++cells > kMaxSheetCells) {
        record.cells.push_back(take_cell(text, sheet.separator));
        if (!text.starts_with(sheet.separator)) add_unless_empty(sheet, std::exchange(record, {record.line + 1}));
        if (text.empty()) break;
        text.remove_prefix(text.starts_with("\r\n") ? 2 : 1);
    }
    return sheet;
}

std::vector<std::string> read_shared_strings(std::string_view xml) {
    std::vector<std::string> strings;
    while (const std::optional<XmlTag> tag = take_tag(xml)) {
        if (tag->name == "si") strings.emplace_back();
        if (tag->name == "t" && !strings.empty()) strings.back() += unescaped(tag->text);
    }
    return strings;
}

Sheet read_xlsx_sheet(std::string_view sheet_xml, const std::vector<std::string>& strings) {
    Sheet sheet;
    Sheet::Record record;
    std::size_t cells = 0;
    std::size_t bytes = 0;
    bool is_shared = false;
    for (auto tag = take_tag(sheet_xml); tag && !sheet.is_cut_off; tag = take_tag(sheet_xml)) {
        if (tag->name == "row") {
            cells += record.cells.size();
            add_unless_empty(sheet, std::exchange(record, {number_or(tag->attribute("r"), record.line + 1)}));
        } else if (tag->name == "c") {
            record.cells.resize(std::max(record.cells.size() + 1, column_number(tag->attribute("r"))));
            is_shared = tag->attribute("t") == "s";
        } else if ((tag->name == "v" || tag->name == "t") && !record.cells.empty()) {
            const std::size_t index = is_shared ? number_or(tag->text, strings.size()) : strings.size();
            const std::string text = index < strings.size() ? strings[index] : unescaped(tag->text);
            record.cells.back() += text;
            bytes += text.size();
        }
        sheet.is_cut_off = cells + record.cells.size() > kMaxSheetCells || bytes > kMaxFileSize;
    }
    add_unless_empty(sheet, std::move(record));
    return sheet;
}

std::string write_csv(const Sheet& sheet) {
    const std::string special{sheet.separator, '"', '\r', '\n'};
    std::string csv(sheet.has_byte_order_mark ? kByteOrderMark : "");
    for (const Sheet::Record& record : sheet.records) {
        for (const std::string& cell : record.cells) {
            if (&cell != &record.cells.front()) csv += sheet.separator;
            csv += cell.find_first_of(special) == std::string::npos ? cell : quoted_cell(cell);
        }
        csv += "\r\n";
    }
    return csv;
}

// An apostrophe keeps the text from being run as a formula. What would be read as
// a date, or lose digits as a number, is written as a constant string: ="007".
std::string csv_text(std::string_view text) {
    constexpr std::size_t kMaxShownDigits = 11;
    std::string plain = file::printable(text, 1000);
    const std::string normalized = file::normalize_name(plain);
    const bool is_plain_number = plain.find_first_not_of("0123456789") == std::string::npos &&
                                 !plain.starts_with('0') && plain.size() <= kMaxShownDigits;
    const bool is_value = normalized == "true" || normalized == "false" ||
                          normalized.find_first_not_of("0123456789.,:/-e %") == std::string::npos;
    if (normalized.find_first_of("=+-@") == 0) {
        plain.insert(0, "'");
    } else if (is_value && !is_plain_number) {
        plain = "=\"" + plain + '"';
    }
    return quoted_cell(plain);
}

} // namespace app
