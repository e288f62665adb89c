// A form or gradebook in a download that is not valid Unicode.
#pragma once

#include "app/homework/download_item.h"
#include "app/system/spreadsheet.h"

namespace app {

// A CSV file is kept, so that it can be read again in another encoding. A workbook declares its own encoding, so its
// sheet is a LegacyTable only if that one is unsupported or does not fit, and there is no other to choose.
struct LegacyTable {
    std::uint64_t key = 0; // a hash of path and contents; in a browser, different files can have the same path
    std::string file;      // as in HandInRow
    std::string path;
    std::string place; // see Sheet::legacy_place
    bool is_workbook = false;
    bool is_decoded = false;   // false: its hand-ins were read, but no names beyond ASCII
    bool is_gradebook = false; // it is Download::gradebook
    // Its path has turned out to name a student, so its encoding does not matter. Marking sets this.
    bool is_of_one_student = false;

    // These are only for a CSV file.
    std::string bytes = {};
    std::vector<EncodingPreview> previews = {};
    const LegacyEncoding* encoding = nullptr; // the one that was named, if any

    // Returns nullptr unless it is decoded.
    const EncodingPreview* chosen_preview() const;
};

// `csv` is the file of the sheet, which this moves from, or null if the sheet is in a workbook.
Resumable<LegacyTable> legacy_table_of(const DownloadItem& item, const Sheet& sheet, std::string* csv,
                                       const LegacyEncoding* encoding);

} // namespace app
