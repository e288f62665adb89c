// Chinese texts use the Chinese ellipsis and dash: centred on the line, and from the same font face as the surrounding
// text.
#include "app/framework/text/languages.h"

#include <gtest/gtest.h>

#include "tests/app/interface.h"
#include "third_party/fonts/font_metrics.h"

namespace {

TEST(ChinesePunctuation, applies_only_to_chinese_texts) {
    EXPECT_EQ(app::with_chinese_punctuation("E 收到 SET 3……", "zh"), "E 收到 SET 3⋯⋯");
    EXPECT_EQ(app::with_chinese_punctuation("领导者——唯一的——", "zh"), "领导者⸺唯一的⸺");
    EXPECT_EQ(app::with_chinese_punctuation("E takes SET 3 …", "en"), "E takes SET 3 …");
}

TEST(ChinesePunctuation, a_fallback_text_keeps_its_own_punctuation) {
    lesson::Texts texts;
    EXPECT_EQ(app::localized_text(texts, "zh"), "");
    texts.add("en", "and then …");
    EXPECT_EQ(app::localized_text(texts, "zh"), "and then …");
    texts.add("zh", "然后……");
    EXPECT_EQ(app::localized_text(texts, "zh"), "然后⋯⋯");
}

TEST(ChinesePunctuation, comes_from_the_chinese_face_and_is_full_width) {
    for (const fonts::Face face : {fonts::Face::Regular, fonts::Face::SemiBold, fonts::Face::Bold}) {
        EXPECT_FALSE(fonts::has_glyph(face, U'⋯'));
        EXPECT_FALSE(fonts::has_glyph(face, U'⸺'));
        EXPECT_FLOAT_EQ(fonts::advance(face, U'⋯'), fonts::advance(face, U'字'));
    }
}

TEST(ChinesePunctuation, replaces_the_ordinary_characters_in_the_whole_catalog) {
    for (const auto& [key, text] : app_tests::languages().get("zh").catalog.all()) {
        if (app_tests::languages().get("en").catalog.get(key) == text) continue; // a name, or not translated
        EXPECT_EQ(text.find("…"), std::string::npos) << key;
        EXPECT_EQ(text.find("——"), std::string::npos) << key;
    }
}

} // namespace
