// Tests of the layout and reading time of lesson texts, and of the progress file.
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>

#include "app/framework/lesson_library.h"
#include "app/framework/text/text_analysis.h"
#include "app/framework/user_json.h"
#include "app/play/files/open_document.h"
#include "raft/lesson/lesson.h"
#include "render/scene/text_layout.h"
#include "tests/app/interface.h"
#include "third_party/fonts/fonts.h"

namespace {

TEST(Reading, counts_words_of_english_and_characters_of_chinese) {
    const double baseline = app::reading_seconds("", 60);
    EXPECT_DOUBLE_EQ(app::reading_seconds("one two three", 60), baseline + 3);
    EXPECT_DOUBLE_EQ(app::reading_seconds("**A node’s** log.", 60), baseline + 3);
    EXPECT_DOUBLE_EQ(app::reading_seconds("八个字要五秒钟。。", 60), app::reading_seconds("八个字要五秒钟", 60));
    EXPECT_GT(app::reading_seconds("八个字要五秒钟", 60), baseline + 4);
    EXPECT_LT(app::reading_seconds("one two three", 240), app::reading_seconds("one two three", 120));
}

TEST(Utf8, invalid_character_consumes_one_byte) {
    EXPECT_EQ(render::first_character("日").bytes, 3U);
    EXPECT_EQ(render::first_character("\xE6\x97").bytes, 1U);
    EXPECT_EQ(render::first_character("\xFF").code, char32_t{0xFFFD});
    EXPECT_EQ(render::first_character("").bytes, 0U);
}

// Returns the text of one line of the paragraph.
std::string_view text_of_line(const render::Paragraph& text, int line) {
    std::string_view all;
    for (const auto& piece : text.pieces) {
        if (piece.line != line) continue;
        all = all.empty() ? piece.text
                          : std::string_view(all.data(), static_cast<std::size_t>(piece.text.data() - all.data()) +
                                                             piece.text.size());
    }
    return all;
}

std::string_view trim_right(std::string_view line) {
    while (line.ends_with(' '))
        line.remove_suffix(1);
    return line;
}

TEST(Paragraph, no_lesson_line_is_too_wide_or_starts_with_closing_punctuation) {
    constexpr float kWidth = 260;
    const app::LessonLibrary library(app_tests::assets(), {});
    for (const std::string& name : library.names()) {
        const auto lesson = app_tests::shipped_lesson(name);
        lesson::for_each_text(lesson.lesson, [&](const lesson::TextLocation& location, const lesson::Texts& texts) {
            for (const auto& [language, text] : texts.all()) {
                const auto paragraph = render::layout_paragraph(app::text_runs(text), 15, kWidth);
                std::string joined;
                for (const auto& piece : paragraph.pieces)
                    joined += piece.text;
                EXPECT_EQ(joined, lesson::strip_markup(text)) << location.path;

                render::Scene scene;
                write(scene, paragraph, {0, 0}, {});
                for (const auto& shape : scene.shapes) {
                    const render::Rect box = text_box(std::get<render::Text>(shape));
                    EXPECT_LE(box.right(), kWidth + 1) << location.path;
                    EXPECT_GE(box.y, 0) << location.path;
                    EXPECT_LE(box.bottom(), paragraph.height()) << location.path;
                }
                for (int line = 0; line < paragraph.line_count; ++line) {
                    const std::string_view line_text = text_of_line(paragraph, line);
                    EXPECT_FALSE(line_text.starts_with("，") || line_text.starts_with("。") ||
                                 line_text.starts_with("！") || line_text.starts_with("？") ||
                                 line_text.starts_with(".") || line_text.starts_with("）"))
                        << name << ' ' << location.path << ' ' << language << ": " << line_text;
                }
            }
        });
    }
}

TEST(Paragraph, drawn_width_matches_the_layout) {
    app_tests::Interface ui;
    const auto fonts = ui.fonts();
    ui.in_frame([&] {
        for (const std::string_view text : {"A leader sends AppendEntries.", "领导者发送 AppendEntries。"}) {
            const auto paragraph = render::layout_paragraph({{text, true}}, 15, 1000);
            const float drawn =
                fonts.semibold
                    ->CalcTextSizeA(fonts::imgui_size(paragraph.size), 1e9F, 0, text.data(), text.data() + text.size())
                    .x;
            EXPECT_NEAR(drawn, render::text_width(text, paragraph.size, render::Weight::SemiBold), 1) << text;
        }
    });
}

TEST(Paragraph, number_is_not_separated_from_its_word) {
    const std::string text = "It is SET 3";
    const float narrow = render::text_width("It is SET", 15, render::Weight::Regular) + 2;
    const auto paragraph = render::layout_paragraph(app::text_runs(text), 15, narrow);
    ASSERT_EQ(paragraph.line_count, 2);
    EXPECT_EQ(text_of_line(paragraph, 1), "SET 3");
}

TEST(Paragraph, word_longer_than_a_line_is_broken) {
    for (const std::string& text : {std::string(150, 'x') + " a", std::string("1 1 1 4 4 5 5 6 6 6 8 8 8 8 8 8 8 8")}) {
        const auto paragraph = render::layout_paragraph(app::text_runs(text), 15, 100);
        EXPECT_GT(paragraph.line_count, 1);
        render::Scene scene;
        write(scene, paragraph, {0, 0}, {});
        for (const auto& shape : scene.shapes)
            EXPECT_LE(text_box(std::get<render::Text>(shape)).right(), 101);
    }
    EXPECT_GT(render::layout_paragraph(app::text_runs("abc"), 15, 0).line_count, 0) << "zero width";
}

TEST(Paragraph, has_no_single_word_on_its_last_line) {
    const std::string text =
        "这一次没有竞争者：D 获得多数选票，成为任期 2 的领导者。随机超时让选票瓜分很少发生，而且很快就会过去。";
    const float full_width = render::text_width(text, 15, render::Weight::Regular);
    for (float width = full_width / 3; width < full_width; width += 7) {
        const auto paragraph = render::layout_paragraph(app::text_runs(text), 15, width);
        if (paragraph.line_count == 1) continue;
        const float last = render::text_width(text_of_line(paragraph, paragraph.line_count - 1), paragraph.size,
                                              render::Weight::Regular);
        EXPECT_GT(last, 0.14F * width) << width;
    }
}

// Returns whether the last line is a single word although the line before it has a word to spare.
bool has_widow(const render::Paragraph& paragraph) {
    if (paragraph.line_count < 2) return false;
    const auto word_count = [](std::string_view line) { return 1 + std::ranges::count(trim_right(line), ' '); };
    return word_count(text_of_line(paragraph, paragraph.line_count - 1)) == 1 &&
           word_count(text_of_line(paragraph, paragraph.line_count - 2)) > 1;
}

TEST(Paragraph, no_lesson_text_ends_with_a_single_word_line) {
    for (const std::string& name : app_tests::shipped_names("lessons")) {
        const auto lesson = app_tests::shipped_lesson(name);
        lesson::for_each_text(lesson.lesson, [&](const lesson::TextLocation& location, const lesson::Texts& texts) {
            // A URL is one long word.
            if (texts.in("en").find("://") != std::string_view::npos) return;
            const auto runs = app::text_runs(texts.in("en"));
            for (const float width : {200.0F, 333.0F, 480.0F, 900.0F}) {
                const auto paragraph = render::layout_paragraph(runs, 15, width);
                EXPECT_FALSE(has_widow(paragraph)) << name << ' ' << location.path << ", " << width;
            }
        });
    }
}

TEST(Paragraph, does_not_become_longer_to_avoid_a_short_last_line) {
    const std::string text = "Five words stand on one line here, then six.";
    const auto width_of = [](const render::TextRun& run) { return static_cast<float>(run.text.size()); };
    const auto paragraph = render::layout_paragraph({{text}}, 1, 40, width_of);
    ASSERT_EQ(paragraph.line_count, 2);
    EXPECT_EQ(text_of_line(paragraph, 1), "then six.");
    EXPECT_EQ(render::layout_paragraph({{"one two"}}, 1, 3, width_of).line_count, 2) << "no word could move down to it";
}

TEST(Paragraph, empty_bold_markup_is_not_shown) {
    const std::string text = "a****b";
    const auto paragraph = render::layout_paragraph(app::text_runs(text), 15, 1000);
    std::string joined;
    for (const auto& piece : paragraph.pieces)
        joined += piece.text;
    EXPECT_EQ(joined, "ab");
}

TEST(LessonProgress, round_trips_through_its_file) {
    const auto lesson = app_tests::shipped_lesson("walkthrough");
    app::LessonProgress progress;
    EXPECT_TRUE(progress.record_step("walkthrough", lesson, 3));
    EXPECT_FALSE(progress.record_step("walkthrough", lesson, 3));
    EXPECT_TRUE(progress.record_step("walkthrough", lesson, 1));
    EXPECT_EQ(progress.seen("walkthrough", lesson.chapter_of(0).id), 4U);
    progress.record_step("/some/where.json", lesson, 9);
    EXPECT_EQ(app::LessonProgress::read(progress.write()), progress);
}

TEST(LessonProgress, valid_parts_of_a_damaged_file_are_read) {
    const app::LessonProgress none;
    for (const char* text : {"", "{", "[]", "3", R"({"lessons": 4})", R"({"lessons": []})", "\xFF\xFE"})
        EXPECT_EQ(app::LessonProgress::read(app::parse_user_json(text)), none) << text;
    const auto loaded = app::LessonProgress::read(app::parse_user_json(
        R"({"lessons": {"a": 1, "b": {"beat": 3, "seen": {"x": -1, "y": 2, "z": "3"}}, "c": {"beat": "k", "seen": []}}})"));
    EXPECT_EQ(loaded.seen("b", "x"), 0U);
    EXPECT_EQ(loaded.seen("b", "y"), 2U);
    ASSERT_NE(loaded.find("c"), nullptr);
    EXPECT_EQ(loaded.find("c")->step, "k");
}

TEST(OpenedFile, lesson_loads_the_translations_next_to_it) {
    app_tests::TempFolder folder;
    const auto path = folder.path() / "vote-refused.json";
    std::filesystem::copy_file(app_tests::assets() / "lessons" / "vote-refused.json", path);
    std::ofstream(folder.path() / "vote-refused.de.json")
        << R"({"raftarium": 1, "language": "de", "title": "Eine verweigerte Stimme"})";
    const auto opened = app::open_file(path.string());
    const auto* lesson = std::get_if<lesson::CompiledLesson>(&opened);
    ASSERT_NE(lesson, nullptr);
    EXPECT_EQ(lesson->lesson.title.in("de"), "Eine verweigerte Stimme");
    EXPECT_EQ(lesson->step(0).text.in("de"), lesson->step(0).text.in("en"))
        << "untranslated text falls back to English";

    std::ofstream(folder.path() / "vote-refused.old.json") << "{}";
    EXPECT_TRUE(std::holds_alternative<lesson::CompiledLesson>(app::open_file(path.string())))
        << "the lesson opens although a translation is invalid";
}

TEST(LessonLibrary, forgets_a_step_that_the_lesson_no_longer_has) {
    app_tests::TempFolder folder;
    const auto file = folder.path() / "lessons.json";
    std::ofstream(file) << R"({"lessons": {"walkthrough": {"beat": "gone", "seen": {}}}})";
    const app::LessonLibrary library(app_tests::assets(), file);
    EXPECT_EQ(library.resume_step("walkthrough", app_tests::shipped_lesson("walkthrough")), 0U);
    EXPECT_EQ(library.resume_step("walkthrough"), 0U);
}

TEST(FindUrls, url_ends_before_trailing_punctuation) {
    using Found = std::vector<std::string_view>;
    EXPECT_EQ(app::find_urls("no address: https:// nor http://x.org"), Found{});
    EXPECT_EQ(app::find_urls("the paper: https://raft.github.io/raft.pdf."), Found{"https://raft.github.io/raft.pdf"});
    EXPECT_EQ(app::find_urls("作者：https://raft.github.io/raft.pdf，还有（https://a.b/c?d=1&e）。"),
              (Found{"https://raft.github.io/raft.pdf", "https://a.b/c?d=1&e"}));
    EXPECT_EQ(app::find_urls("(https://raft.github.io)"), Found{"https://raft.github.io"});
}

} // namespace
