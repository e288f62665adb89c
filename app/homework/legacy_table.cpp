#include "app/homework/legacy_table.h"

#include <algorithm>

#include "app/system/text_hash.h"

namespace app {
namespace {

Resumable<std::uint64_t> hash_of_sheet(std::uint64_t hash, const Sheet& sheet) {
    for (const Sheet::Record& record : sheet.records) {
        for (const std::string& cell : record.cells) {
            hash = co_await hash_of_long_text(hash, cell);
            co_await Effort{1};
        }
    }
    co_return hash;
}

} // namespace

const EncodingPreview* LegacyTable::chosen_preview() const {
    const auto found = std::ranges::find(previews, encoding, &EncodingPreview::encoding);
    return is_decoded && found != previews.end() ? &*found : nullptr;
}

Resumable<LegacyTable> legacy_table_of(const DownloadItem& item, const Sheet& sheet, std::string* csv,
                                       const LegacyEncoding* encoding) {
    LegacyTable table{.key = hash_of_text(0, item.path),
                      .file = item.file,
                      .path = item.path,
                      .place = sheet.legacy_place,
                      .is_workbook = csv == nullptr,
                      .is_decoded = sheet.is_decoded};
    if (table.is_workbook) {
        table.key = co_await hash_of_sheet(table.key, sheet);
        co_return table;
    }
    // Hash the bytes and not the cells, so that the key stays the same when the teacher chooses another encoding.
    table.key = co_await hash_of_long_text(table.key, *csv);
    table.previews = co_await preview_encodings(*csv);
    table.bytes = std::move(*csv);
    table.encoding = encoding;
    co_return table;
}

} // namespace app
