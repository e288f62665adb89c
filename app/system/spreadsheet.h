// Tables as spreadsheets and forms save them, and their CSV. office_xml.h reads the sheets of an .xlsx file.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace app {

inline constexpr std::size_t kMaxSheetCells = 2'000'000;
inline constexpr std::size_t kMaxSheetSize = std::size_t{64} << 20U;

// Excel needs it to recognize UTF-8.
inline constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

struct Sheet {
    struct Record {
        std::size_t line = 0; // from 1: the row's number in a spreadsheet
        std::vector<std::string> cells = {};

        // Returns an empty text beyond the last cell.
        std::string_view operator[](std::size_t column) const {
            return column < cells.size() ? std::string_view(cells[column]) : std::string_view();
        }
    };
    std::vector<Record> records; // without empty ones
    char separator = ',';
    bool has_byte_order_mark = false;
    std::size_t size = 0;    // the bytes of its text, and a few more for each cell
    bool is_cut_off = false; // it has more than kMaxSheetCells cells, or exceeds the size that its reader was given

    // These two are for readers. end_record() adds the record unless it is empty, and begins the next one in its place.
    void end_record(Record& record);
    void update_size(std::size_t cells, std::size_t text_bytes, std::size_t max_size);
};

// Guesses the encoding, and whether commas, semicolons or tabs separate the cells.
Sheet read_csv(const std::string& bytes, std::size_t max_size = kMaxSheetSize);

// Returns the number in the cell, if it has only digits and separators. The last point or comma is the decimal
// separator, as in Canvas's importer.
std::optional<double> decimal_in(std::string_view cell);

// Quotes a cell only if it needs that. The result is UTF-8.
std::string write_csv(const Sheet& sheet);

// Returns a quoted cell that a spreadsheet shows as this text, and takes for neither a formula nor a date.
std::string csv_text(std::string_view text);

} // namespace app
