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

TEST(DecodeText, rejects_any_other_encoding_with_its_line_and_the_remedy) {
    // EUC-KR, Windows-1252, an overlong form and a surrogate.
    for (const std::string bytes : {"\xB1\xE8\xB9\xCE\xC1\xD8", "Premi\xE8re", "\xE0\x80\xAF", "\xED\xA0\x80"}) {
        const std::string message = decoded("{\n\"name\": \"" + bytes + "\"}");
        EXPECT_TRUE(message.starts_with("line 2: is not UTF-8, so its encoding is ambiguous")) << message;
        EXPECT_NE(message.find("Save as"), std::string::npos);
    }
}

} // namespace
} // namespace file
