#include "app/homework/hand_in_search.h"

#include <algorithm>

namespace app {
namespace {

// Returns 0 for a text that holds too much to be read.
Resumable<std::size_t> count_whole_hand_ins(std::string_view text) {
    const ReadingCost cost = co_await cost_of_hand_ins(text);
    if (cost.rows == 0 || !cost.is_within(kFileReadingLimits)) co_return 0;
    std::vector<std::optional<HandIn>> hand_ins = co_await read_hand_ins(text);
    const auto damaged = static_cast<std::size_t>(std::ranges::count(hand_ins, std::optional<HandIn>()));
    const std::size_t whole = hand_ins.size() - damaged;
    co_await dispose_of(hand_ins);
    co_return whole;
}

Resumable<std::size_t> count_whole_hand_ins(const Sheet::Record& record) {
    const std::string text = co_await record_text(record);
    co_return co_await count_whole_hand_ins(text);
}

bool is_garbled(std::string_view cell) {
    return cell.substr(0, kMaxHeaderBytes).find(kUndecodedByte) != std::string_view::npos;
}

bool is_beyond_ascii(std::string_view cell) {
    return std::ranges::any_of(cell.substr(0, kMaxHeaderBytes), [](unsigned char byte) { return byte >= 0x80; });
}

} // namespace

// UTF-16 has zero bytes too, but never three in a row.
bool is_large_binary(std::string_view bytes) {
    constexpr std::size_t kLarge = std::size_t{1} << 20U;
    return bytes.size() > kLarge &&
           (bytes.starts_with("%PDF") || bytes.substr(0, kLarge).find(std::string(3, '\0')) != std::string_view::npos);
}

Resumable<ReadingCost> cost_of_hand_ins(std::string_view text) {
    const HandInsSize size = co_await measure_hand_ins(text);
    co_return ReadingCost{.rows = size.count, .hand_in_bytes = size.bytes};
}

Resumable<std::string> record_text(const Sheet::Record& record) {
    std::string text;
    for (const std::string& cell : record.cells) {
        co_await append_long_text(text, cell);
        co_await append_long_text(text, ".");
    }
    co_await kRowEffort;
    co_return text;
}

Resumable<bool> has_hand_in(const Sheet::Record& record) {
    const std::string text = co_await record_text(record);
    co_return co_await contains_hand_in(text);
}

Resumable<bool> breaks_hand_ins(const Sheet& sheet, std::string_view text) {
    const ReadingCost cost = co_await cost_of_hand_ins(text);
    if (cost.rows == 0 || !cost.is_within(kFileReadingLimits)) co_return false;
    std::size_t in_records = 0;
    for (const Sheet::Record& record : sheet.records) {
        const std::size_t count = co_await count_whole_hand_ins(record);
        in_records += count;
    }
    if (in_records >= cost.rows) co_return false; // so the text need not be decoded
    const std::size_t in_text = co_await count_whole_hand_ins(text);
    co_return in_records < in_text;
}

// The header may be anywhere before the first whole hand-in: a title may stand above it, and it may itself quote the
// marker with which hand-ins begin.
bool FormLayout::may_hide_author(const Sheet::Record& record) const {
    for (std::size_t column = 0; column < std::min(columns.size(), record.cells.size()); ++column) {
        if (columns[column] != ColumnKind::Other && is_garbled(record[column])) return true;
    }
    return has_garbled_header;
}

Resumable<FormLayout> form_layout_of(const Sheet& sheet) {
    constexpr std::size_t kMaxSearchedCells = 20'000;
    FormLayout layout;
    std::size_t searched_cells = 0;
    for (std::size_t i = 0; i < sheet.records.size(); ++i) {
        searched_cells += sheet.records[i].cells.size();
        if (searched_cells > kMaxSearchedCells) break;
        const std::size_t hand_ins = co_await count_whole_hand_ins(sheet.records[i]);
        if (hand_ins > 0) break;
        layout.columns = column_kinds(sheet.records[i]);
        layout.first_response = i + 1;
        // A false declaration garbles text without leaving any kUndecodedByte.
        const auto may_be_garbled = sheet.declares_legacy_encoding ? is_beyond_ascii : is_garbled;
        if (std::ranges::any_of(sheet.records[i].cells, may_be_garbled)) layout.has_garbled_header = true;
        if (!layout.columns.empty()) co_return layout;
    }
    const bool is_first_a_response = co_await has_hand_in(sheet.records.front());
    layout.first_response = is_first_a_response ? 0 : 1;
    co_return layout;
}

} // namespace app
