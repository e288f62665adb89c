// Tables as spreadsheets and forms save them, and their CSV. office_xml.h reads the sheets of an .xlsx file.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/system/legacy_encoding.h"
#include "app/system/long_text.h"

namespace app {

// Headers are looked for within these limits. The number of columns is that of Excel.
inline constexpr std::size_t kMaxHeaderColumns = 16'384;
inline constexpr std::size_t kMaxHeaderBytes = 1024;

// No name, number or grade is longer, but an answer or a comment may be.
inline constexpr std::size_t kMaxFieldBytes = 4096;

inline constexpr std::size_t kMaxSheetCells = 2'000'000;
inline constexpr std::size_t kMaxSheetSize = std::size_t{64} << 20U;

struct Sheet {
    struct Record {
        std::size_t line = 0; // from 1: the row's number in a spreadsheet
        std::vector<std::string> cells = {};

        // For one pass over its cells.
        Effort effort() const;
        // Returns at most kMaxFieldBytes of the cell, and an empty text beyond the last one.
        std::string_view operator[](std::size_t column) const {
            return column < cells.size() ? std::string_view(cells[column]).substr(0, kMaxFieldBytes)
                                         : std::string_view();
        }
    };
    std::vector<Record> records; // without empty ones
    char separator = ',';
    bool has_byte_order_mark = false;
    std::size_t size = 0;    // the bytes of its text, and a few more for each cell
    bool is_cut_off = false; // it has more than kMaxSheetCells cells, or exceeds the size that its reader was given
    // Where the file stops being valid Unicode: "line 3", or "sheet1.xml" in a workbook. Otherwise it is empty.
    std::string legacy_place = {};
    bool is_decoded = true;                // false: its encoding was not named, or does not fit
    bool declares_legacy_encoding = false; // see XmlOutcome::Legacy

    // These two are for readers. end_record() adds the record unless it is empty, and begins the next one in its place.
    void end_record(Record& record);
    void update_size(std::size_t cells, std::size_t text_bytes, std::size_t max_size);
};

// Returns the commonest separator outside quotes, in the first line that has any. It is a comma, a semicolon or a tab.
// Only the first MiB counts.
char separator_of(std::string_view text);

// `encoding` may be null, and applies only to a file that is neither UTF-8 nor UTF-16.
Resumable<Sheet> read_csv(std::string_view bytes, const LegacyEncoding* encoding = nullptr,
                          std::size_t max_size = kMaxSheetSize);

Resumable<Sheet> copy_of(const Sheet& sheet);

// Returns the number in the cell, if it has only digits and separators. The last point or comma is the decimal
// separator, as in Canvas's importer.
std::optional<double> decimal_in(std::string_view cell);

// Quotes a cell only if it needs that, or is very long. The result is UTF-8.
Resumable<std::string> write_csv(const Sheet& sheet);

// Returns a quoted cell that a spreadsheet shows as this text, and takes for neither a formula nor a date.
std::string csv_text(std::string_view text);

} // namespace app
