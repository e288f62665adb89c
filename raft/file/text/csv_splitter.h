// Splits CSV text into cells. The caller decodes the text and chooses the separator.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace file::inline abi {

// Where quotes protect separators and line ends.
enum class CsvQuotes : std::uint8_t {
    // At the start of a cell, as in RFC 4180; a doubled quote inside stands for one. Any other quote is ordinary text,
    // and so is one that is never closed.
    AroundCell,
    // Anywhere in a cell. All quotes are dropped, and one that is never closed protects the rest of the text.
    Anywhere,
};

struct CsvCell {
    std::string text;
    bool ends_record = false;
};

// A part of a cell's text. It points into the text that is split.
struct CsvPart {
    std::string_view text;
    bool ends_cell = false;
    bool ends_record = false;
};

// A record ends with CR LF, LF or CR. It has at least one cell, so an empty cell follows the text's last line end.
class CsvSplitter {
  public:
    // The text must outlive the splitter.
    CsvSplitter(std::string_view text, char separator, CsvQuotes quotes = CsvQuotes::AroundCell)
        : rest_(text), separator_(separator), quotes_(quotes) {}

    // Returns nullopt after the last cell.
    std::optional<CsvCell> next();

    // For a caller that must pause within a long cell. next_part() requires !is_done().
    CsvPart next_part();
    bool is_done() const { return is_done_; }

  private:
    std::optional<std::string_view> take_quoted_part();
    CsvPart take_plain_part();

    std::string_view rest_;
    char separator_;
    CsvQuotes quotes_;
    bool is_at_start_of_cell_ = true;
    bool is_at_opening_quote_ = false; // only with CsvQuotes::AroundCell
    bool is_quoted_ = false;           // only with CsvQuotes::Anywhere
    bool is_done_ = false;
};

} // namespace file::inline abi
