// CSV is split as spreadsheets write it, and a stray quote loses no records.
#include "raft/file/text/csv_splitter.h"

#include <gtest/gtest.h>

namespace file {
namespace {

// Returns each cell in brackets, and a slash after each record.
std::string bracketed_cells(std::string_view text, char separator = ',', CsvQuotes quotes = CsvQuotes::AroundCell) {
    std::string cells;
    CsvSplitter splitter(text, separator, quotes);
    while (const std::optional<CsvCell> cell = splitter.next()) {
        cells += '[' + cell->text + ']';
        if (cell->ends_record) cells += '/';
    }
    return cells;
}

TEST(CsvSplitter, splits_at_its_separator_and_at_every_kind_of_line_end) {
    EXPECT_EQ(bracketed_cells("a,b\r\nc\nd\re"), "[a][b]/[c]/[d]/[e]/");
    EXPECT_EQ(bracketed_cells("1,5; 2", ';'), "[1,5][ 2]/");
}

TEST(CsvSplitter, keeps_empty_cells_and_records) {
    EXPECT_EQ(bracketed_cells(""), "[]/");
    EXPECT_EQ(bracketed_cells(",a,\n\nb\n"), "[][a][]/[]/[b]/[]/");
}

TEST(CsvSplitter, quotes_protect_separators_line_ends_and_doubled_quotes) {
    EXPECT_EQ(bracketed_cells("\"a,b\", \"c\r\nd\""), "[a,b][c\r\nd]/");
    EXPECT_EQ(bracketed_cells(R"("say ""no""","")"), R"([say "no"][]/)");
}

TEST(CsvSplitter, a_stray_quote_is_text) {
    EXPECT_EQ(bracketed_cells("5\",a\n6\",b"), "[5\"][a]/[6\"][b]/");
    EXPECT_EQ(bracketed_cells("\"a,b\nc"), "[\"a][b]/[c]/");
}

TEST(CsvSplitter, can_accept_quotes_anywhere_in_a_cell) {
    EXPECT_EQ(bracketed_cells(R"(a "b,c" d,"e""f","g,h)", ',', CsvQuotes::Anywhere), "[a b,c d][ef][g,h]/");
}

} // namespace
} // namespace file
