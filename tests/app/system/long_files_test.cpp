// A long file is read in pieces, and means the same wherever it is cut.
#include <gtest/gtest.h>

#include "app/system/office_xml.h"

namespace app_tests {
namespace {

constexpr std::size_t kPiece = app::kStepEffort.amount;

std::string repeated_text(std::string_view text, std::size_t count) {
    std::string result;
    for (std::size_t i = 0; i < count; ++i)
        result += text;
    return result;
}

app::DocumentText document_in(const std::string& xml) {
    return app::read_document_text(xml).finish();
}

TEST(LongXml, means_the_same_wherever_a_piece_ends) {
    const std::string tail(2 * kPiece, 'z');
    // Without a '<', the cut falls at an entity, at a line end, or anywhere.
    const std::vector<std::pair<std::string, std::string>> cases{
        {"<t>a</t><del><t>b</t><del/>c</del><note>n<t>m</t></note><noBreakHyphen/><cut/><t> </t>", "a- "},
        {"a<!-- <t>b</t> <t> --><![CDATA[<c></c>]]><?p <t> ?>d", "a<c></c>d"},
        {"<t k='&lt;\r\n'>a&amp;b&#65;\r\nc</t>", "a&bA\nc"},
        {"a&amp;\r\nb&#65;\r\nc", "a&\nbA\nc"},
        {"a\r\nb\r\nc", "a\nb\nc"}};
    for (const auto& [markup, text] : cases) {
        const std::string notes = markup.find("note") == std::string::npos ? "" : ".nm";
        for (const std::size_t cut : {kPiece, 2 * kPiece}) {
            for (std::size_t before = 0; before <= markup.size(); ++before) {
                const std::string head(cut - before - std::string_view("<d><p>").size(), 'y');
                const app::DocumentText read = document_in("<d><p>" + head + markup + tail + "</p></d>");
                EXPECT_EQ(read.outcome, app::XmlOutcome::Read) << markup << ' ' << cut << ' ' << before;
                EXPECT_TRUE(read.text == head + text + tail + notes) << markup << ' ' << cut << ' ' << before;
            }
        }
    }
}

TEST(LongXml, a_sheet_keeps_its_cells_wherever_a_piece_ends) {
    const std::string row = R"(<row r="7"><c r="B7" t="s"><v>0</v></c><c t="inlineStr"><is><r><t>Bo</t></r>)"
                            R"(<r><t> </t></r><rPh><t>x</t></rPh><r><t>Li</t></r></is></c></row>)";
    const std::vector<std::string> strings{"Ann"};
    for (std::size_t before = 0; before <= row.size(); ++before) {
        const std::string xml =
            "<d>" + std::string(kPiece - before - 3, ' ') + row + std::string(2 * kPiece, ' ') + "</d>";
        const app::Sheet sheet = app::read_xlsx_sheet(xml, strings, app::kMaxSheetSize).finish().value();
        ASSERT_EQ(sheet.records.size(), 1U) << before;
        EXPECT_EQ(sheet.records[0].line, 7U) << before;
        EXPECT_EQ(sheet.records[0].cells, (std::vector<std::string>{"", "Ann", "Bo Li"})) << before;
    }
}

TEST(LongXml, an_error_is_found_in_any_piece) {
    const std::string text(3 * kPiece, 'y');
    const std::string opening = repeated_text("<a>", kPiece);
    for (const std::string& xml :
         {"<d>" + text + "</e>" + text + "</d>", "<d>" + text, "<d>" + text + "<!--" + text + "</d>",
          "<d>" + text + "</d></d>", opening + text + repeated_text("</a>", kPiece - 1)}) {
        const app::DocumentText read = document_in(xml);
        EXPECT_EQ(read.outcome, app::XmlOutcome::Malformed) << xml.size();
        EXPECT_TRUE(read.text == text) << xml.size();
    }
}

TEST(LongXml, only_a_single_piece_of_markup_can_be_too_long) {
    const std::string text(app::kMaxXmlMarkupBytes + 3 * kPiece, 'y');
    EXPECT_EQ(document_in("<d>" + text + "</d>").outcome, app::XmlOutcome::Read);
    const std::string head = "<d>" + std::string(kPiece - 5, 'y'); // the first cut is in the next tag
    EXPECT_EQ(document_in(head + "<a b='&amp;'/>" + text + "</d>").outcome, app::XmlOutcome::Read);
    EXPECT_EQ(document_in("<d></e>" + text).outcome, app::XmlOutcome::Malformed);
    EXPECT_EQ(document_in("<d a='" + text + "'></d>").outcome, app::XmlOutcome::TooLarge);
    EXPECT_EQ(document_in("<d><!--" + text + "--></d>").outcome, app::XmlOutcome::TooLarge);
}

TEST(LongCsv, is_decoded_in_every_form_of_unicode) {
    // In UTF-16, "ਕĀਕ" has the bytes of a newline at odd offsets.
    const std::vector<std::string> files{repeated_text("ਕĀਕ\r\n", kPiece / 4),
                                         "\xEF\xBB\xBF" + repeated_text("ਕĀਕ\r", kPiece / 4),
                                         "\xFF\xFE" + repeated_text({"\x15\n\0\x01\x15\n\n\0", 8}, kPiece / 4),
                                         "\xFE\xFF" + repeated_text({"\n\x15\x01\0\n\x15\0\n", 8}, kPiece / 4)};
    for (const std::string& bytes : files) {
        const app::Sheet sheet = app::read_csv(bytes).finish();
        const auto is_right = [](const app::Sheet::Record& record) { return record[0] == "ਕĀਕ"; };
        EXPECT_EQ(std::ranges::count_if(sheet.records, is_right), kPiece / 4);
        EXPECT_EQ(sheet.records.back().line, kPiece / 4);
    }
}

TEST(LongCsv, a_line_keeps_its_characters_wherever_a_piece_ends) {
    using namespace std::string_literals;
    const auto* gb18030 = &*std::ranges::find(app::kLegacyEncodings, "gb18030", &app::LegacyEncoding::name);
    struct Form {
        std::string mark;
        std::string comma;
        std::string text;
    };
    // Each text is "😀王\r\n😀" in quotes.
    for (const auto& [mark, comma, text] :
         {Form{"", ",", "\"😀王\r\n😀\""}, Form{"", ",", "\"\x94\x39\xFC\x36\xCD\xF5\r\n\x94\x39\xFC\x36\""},
          Form{"\xFF\xFE", ",\0"s, "\"\0\x3D\xD8\0\xDE\x8B\x73\r\0\n\0\x3D\xD8\0\xDE\"\0"s},
          Form{"\xFE\xFF", "\0,"s, "\0\"\xD8\x3D\xDE\0\x73\x8B\0\r\0\n\xD8\x3D\xDE\0\0\""s}}) {
        for (const std::size_t cut : {kPiece, 2 * kPiece}) {
            for (std::size_t before = 0; before <= text.size(); before += comma.size()) {
                const std::string head = repeated_text(comma, (cut - before) / comma.size());
                const app::Sheet sheet = app::read_csv(mark + head + text, gb18030).finish();
                ASSERT_EQ(sheet.records.size(), 1U) << cut << ' ' << before;
                EXPECT_EQ(sheet.records[0].cells.back(), "😀王\r\n😀") << cut << ' ' << before;
            }
        }
    }
}

// Returns the result, and expects that the work has paused at least `count` times.
template <class T>
T result_after_pauses(app::Resumable<T> work, std::size_t count) {
    std::size_t pauses = 0;
    while (!work.step())
        ++pauses;
    EXPECT_GE(pauses, count);
    return std::move(work.result());
}

TEST(LongCsv, one_long_cell_is_read_copied_and_written_in_many_steps) {
    constexpr std::size_t kPieces = 16;
    const std::string text(kPieces * kPiece, 'y');
    const std::vector<std::pair<std::string, std::string>> cases{
        {text, text}, {"\"\"\"" + text + ",\"", '"' + text + ','}, {'"' + text, '"' + text}};
    for (const auto& [written, cell] : cases) {
        const std::string csv = "a," + written + ",b";
        // Decoding takes a pass, and splitting another.
        const app::Sheet sheet = result_after_pauses(app::read_csv(csv), 2 * kPieces - 2);
        const std::string again = result_after_pauses(app::write_csv(sheet), kPieces - 1);
        for (const app::Sheet& same :
             {sheet, result_after_pauses(app::copy_of(sheet), kPieces - 1), app::read_csv(again).finish()}) {
            ASSERT_EQ(same.records.size(), 1U);
            EXPECT_TRUE(same.records[0].cells == (std::vector<std::string>{"a", cell, "b"}));
        }
    }
}

TEST(LongCsv, names_the_first_line_that_is_not_unicode) {
    const std::string bytes = repeated_text("a,b,c,d,e,f\r\n", 19'999) + "\xB1\xE8\xB9\xCE\xC1\xD8\r\n";
    const auto* korean = &*std::ranges::find(app::kLegacyEncodings, "euc-kr", &app::LegacyEncoding::name);
    const app::Sheet sheet = app::read_csv(bytes, korean).finish();
    EXPECT_EQ(sheet.legacy_place, "line 20000");
    EXPECT_EQ(sheet.records.at(19'999)[0], "김민준");
}

} // namespace
} // namespace app_tests
