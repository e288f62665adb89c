// Decoding files as editors and shells save them.
#include "raft/file/text/text_encoding.h"

#include <gtest/gtest.h>

namespace file {
namespace {

using namespace std::string_literals;

std::string decoded(const std::string& bytes) {
    auto text = decode_text(bytes);
    if (const auto* problem = std::get_if<Problem>(&text)) return problem->location + ": " + problem->message;
    return std::get<std::string>(text);
}

TEST(DecodeText, reads_utf8_and_utf16_with_its_byte_order_mark) {
    constexpr const char* kText = "{\"\u00E9\U0001F600\"}\n";
    EXPECT_EQ(decoded(kText), kText);
    EXPECT_EQ(decoded("\xEF\xBB\xBF"s + kText), kText);
    EXPECT_EQ(decoded("\xFF\xFE{\0\"\0\xE9\0\x3D\xD8\x00\xDE\"\0}\0\n\0"s), kText) << "UTF-16, little-endian";
    EXPECT_EQ(decoded("\xFE\xFF\0{\0\"\0\xE9\xD8\x3D\xDE\x00\0\"\0}\0\n"s), kText) << "UTF-16, big-endian";
}

TEST(DecodeText, replaces_lone_carriage_returns_with_newlines) {
    EXPECT_EQ(decoded("a\rb\r"), "a\nb\n");
    EXPECT_EQ(decoded("a\r\nb\r\n"), "a\r\nb\r\n");
}

TEST(DecodeText, rejects_a_truncated_utf16_character) {
    EXPECT_EQ(decoded("\xFF\xFE{\0\n\0{"s).substr(0, 21), "line 2: an incomplete");
    EXPECT_EQ(decoded("\xFF\xFE{\0\x3D\xD8"s).substr(0, 21), "line 1: an incomplete");
    EXPECT_EQ(decoded("\xFF\xFE\n\0\x3D\xD8}\0\n\0"s).substr(0, 21), "line 2: an incomplete")
        << "no trailing surrogate";
    EXPECT_EQ(decoded("\xFF\xFE\n\0\x00\xDE}\0\n\0"s).substr(0, 21), "line 2: an incomplete") << "no leading surrogate";
}

TEST(DecodeText, strips_prose_around_fenced_json) {
    EXPECT_EQ(decoded("Copy this:\n```json\n{\n  \"a\": 1\n}\n```\nThen press Ctrl V."), "\n\n{\n  \"a\": 1\n}\n\n");
    for (const std::string& text : {"// one\n{\n\"a\": 1\n}\n```\n"s, "001000 VOTE S4\n```\n001010 VOTE S4\n{}"s})
        EXPECT_EQ(decoded(text), text) << "not fenced JSON";
}

struct EncodedText {
    const char* encoding;
    std::string bytes;
};

class OldEncoding : public testing::TestWithParam<EncodedText> {};

TEST_P(OldEncoding, error_names_the_encoding_the_line_and_the_fix) {
    const std::string message = decoded("{\n\"name\": \"" + GetParam().bytes + "\"}");
    EXPECT_EQ(message.find("line 2: is not UTF-8 but probably "s + GetParam().encoding + ", expected UTF-8: save"), 0U)
        << message;
}

INSTANTIATE_TEST_SUITE_P(
    Names, OldEncoding,
    testing::Values(
        EncodedText{"Windows-1252",
                    "Gr\xF6\xDF"
                    "e"},
        EncodedText{"Windows-1250", "Podzia\xB3 sieci"}, EncodedText{"Windows-1254", "A\xF0 b\xF6l\xFCnmesi"},
        EncodedText{"Windows-1253", "\xC5\xEA\xEB\xEF\xE3\xDE \xE7\xE3\xDD\xF4\xE7"},
        EncodedText{"EUC-JP",
                    "\xA5\xEA\xA1\xBC\xA5\xC0\xA1\xBC\xA4\xAC\xCD\xEE\xA4\xC1\xA4\xC6\xA1\xA2\xA4\xDB\xA4\xAB\xA4"
                    "\xCE\xA5\xCE\xA1\xBC\xA5\xC9\xA4\xAC\xC1\xAA\xA4\xD0\xA4\xEC\xA4\xEB"},
        EncodedText{"Big5 or EUC-JP", "\xA5\xEA\xA1\xBC\xA5\xC0\xA1\xBC"},
        EncodedText{"Windows-1252 or Windows-1250", "Premi\xE8re"}, EncodedText{"Windows-1251", "\xD1\xE5\xF2\xFC"},
        EncodedText{"GBK", "\xCD\xF8\xC2\xE7\xB7\xD6\xC7\xF8"}, EncodedText{"Big5", "\xBA\xF4\xB8\xF4\xA4\xC0\xB3\xCE"},
        EncodedText{"Shift-JIS", "\x83\x8A\x81\x5B\x83\x5F\x81\x5B"}, EncodedText{"GBK or EUC-KR", "\xBA\xD0\xC7\xD2"}),
    [](const auto& test) { return "encoding_" + std::to_string(test.index); });

TEST(OldEncoding, is_named_for_a_single_character_in_utf8_text) {
    EXPECT_NE(decoded("{\"Gr\u00F6\xDF"
                      "e\"}")
                  .find("Windows-1252"),
              std::string::npos);
}

TEST(OldEncoding, is_not_named_if_none_is_likely) {
    EXPECT_EQ(decoded("\x89PNG\r\n\x1A\n").find("line 1: is not UTF-8, expected UTF-8"), 0U);
}

} // namespace
} // namespace file
