#include "app/system/legacy_encoding.h"

#include <algorithm>

#include "app/system/spreadsheet.h"
#include "raft/core/join.h"
#include "raft/file/text/csv_splitter.h"
#include "raft/file/text/problem.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

// The cells of a file that are not plain ASCII. They are not decoded.
struct CellsBeyondAscii {
    std::string all;                             // one in each line
    std::vector<std::vector<std::string>> names; // by column: the distinct ones that may be names
};

Resumable<CellsBeyondAscii> cells_beyond_ascii(std::string_view csv) {
    constexpr std::size_t kMaxBytes = std::size_t{64} << 10U;
    constexpr std::size_t kMaxColumns = 64;
    constexpr std::size_t kMaxNameBytes = 40;
    constexpr std::size_t kMaxNames = 20;
    CellsBeyondAscii cells;
    cells.names.resize(kMaxColumns);
    file::CsvSplitter splitter(csv, separator_of(csv));
    std::size_t column = 0;
    bool is_header = true;
    while (!splitter.is_done() && cells.all.size() < kMaxBytes) {
        std::string text;
        file::CsvPart part;
        while (!part.ends_cell) {
            part = splitter.next_part();
            co_await append_long_text(text, part.text);
            co_await Effort{1};
        }
        // Shorten a long cell at a space or line end, which splits no character. If it has none, leave it out.
        if (text.size() > kMaxBytes) text.resize(text.find_last_of(" \n", kMaxBytes) + 1);
        if (std::ranges::any_of(text, [](unsigned char byte) { return byte >= 0x80; })) {
            cells.all += text + '\n';
            const bool may_be_name = !is_header && column < kMaxColumns && text.size() <= kMaxNameBytes &&
                                     text.find_first_of("0123456789") == std::string::npos;
            if (may_be_name && cells.names[column].size() < kMaxNames &&
                std::ranges::count(cells.names[column], text) == 0)
                cells.names[column].push_back(text);
        }
        column = part.ends_record ? 0 : column + 1;
        is_header = is_header && !part.ends_record;
    }
    co_return cells;
}

} // namespace

const LegacyEncoding* find_legacy_encoding(std::string_view name) {
    // windows-1252 has all printable characters of ISO 8859-1, at the same bytes.
    constexpr auto kOtherNames = std::to_array<std::pair<std::string_view, std::string_view>>(
        {{"shift-jis", "shift_jis"}, {"gb2312", "gbk"}, {"latin1", "windows-1252"}, {"iso-8859-1", "windows-1252"}});
    std::string wanted = file::normalize_name(name);
    for (const auto& [other, own] : kOtherNames) {
        if (wanted == other) wanted = own;
    }
    for (const LegacyEncoding& encoding : kLegacyEncodings) {
        const std::string number = std::to_string(encoding.code_page);
        if (wanted == encoding.name || wanted == number || wanted == "cp" + number) return &encoding;
    }
    return nullptr;
}

Resumable<std::vector<EncodingPreview>> preview_encodings(std::string_view csv) {
    constexpr std::size_t kMaxShownNames = 3;
    const CellsBeyondAscii cells = co_await cells_beyond_ascii(csv);
    // Unlike a status, names differ from row to row.
    std::vector<std::string> shown = std::ranges::max(cells.names, {}, [](const auto& names) { return names.size(); });
    shown.resize(std::min(shown.size(), kMaxShownNames));
    if (shown.empty()) shown = {cells.all.substr(0, cells.all.find('\n'))};
    std::vector<EncodingPreview> previews;
    for (const LegacyEncoding& encoding : kLegacyEncodings) {
        co_await Effort{cells.all.size()};
        if (!os::from_code_page(cells.all, encoding.code_page)) continue;
        const auto names = os::from_code_page(raft::join(shown, ", "), encoding.code_page);
        previews.push_back({&encoding, file::printable(names.value_or(""))});
    }
    co_return previews;
}

} // namespace app
