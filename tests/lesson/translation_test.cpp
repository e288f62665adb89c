// Adding a language to a lesson from a separate file.
#include "raft/lesson/lesson_json.h"

#include <gtest/gtest.h>

#include "raft/lesson/print.h"
#include "tests/lesson/lesson_text.h"

namespace {

using lesson_test::lesson_with_steps;
using lesson_test::read;
using lesson_test::step;

const char* const kCompleteTranslation = R"({ "raftarium": 1, "language": "de", "title": "Titel", "chapters": {
    "c": { "title": "Kapitel", "beats": { "b": { "text": "Worte." } } } } })";

std::string translation_error(const std::string& text) {
    lesson::Lesson lesson = read(lesson_with_steps(step("b")));
    const lesson::Lesson before = lesson;
    const auto problem = lesson::add_translation(lesson, text);
    if (!problem) return "fine";
    EXPECT_EQ(lesson, before);
    return problem->location + ": " + problem->message;
}

TEST(Translation, adds_a_language_to_every_text) {
    lesson::Lesson lesson = read(lesson_with_steps(step("b")));
    ASSERT_EQ(lesson::add_translation(lesson, kCompleteTranslation), std::nullopt);
    EXPECT_EQ(lesson.languages, (std::vector<std::string>{"en", "zh", "de"}));
    EXPECT_EQ(lesson.title.in("de"), "Titel");
    EXPECT_EQ(lesson.chapters[0].title.in("de"), "Kapitel");
    EXPECT_EQ(lesson.chapters[0].steps[0].text.in("de"), "Worte.");
    EXPECT_TRUE(lesson::check(lesson).defects.empty());
}

TEST(Translation, missing_text_is_a_defect) {
    lesson::Lesson lesson = read(lesson_with_steps(step("b")));
    ASSERT_EQ(lesson::add_translation(lesson, R"({ "raftarium": 1, "language": "de", "title": "Titel" })"),
              std::nullopt);
    const auto defects = lesson::check(lesson).defects;
    ASSERT_EQ(defects.size(), 2U);
    EXPECT_EQ(defects[0].location, "chapters[0].title.de");
    EXPECT_EQ(defects[1].location, "step 1 'b': text.de");
}

TEST(Translation, covers_the_notes_of_a_lesson) {
    std::string text = lesson_with_steps(step("b"));
    text.insert(text.find("\"chapters\""), R"("notes": [ { "id": "n", "title": "Note", "reason": "Reason" } ], )");
    lesson::Lesson lesson = read(text);
    const char* german =
        R"({ "raftarium": 1, "language": "de", "notes": { "n": { "title": "Notiz", "reason": "Grund" } } })";
    ASSERT_EQ(lesson::add_translation(lesson, german), std::nullopt);
    EXPECT_EQ(lesson.notes.at(0).title.in("de"), "Notiz");
    EXPECT_EQ(lesson.notes.at(0).reason.in("de"), "Grund");
}

TEST(Translation, covers_the_misconceptions_of_a_lesson) {
    std::string text = lesson_with_steps(step("b"));
    text.insert(text.find("\"chapters\""), R"("misconceptions": [ { "en": "Wrong.", "zh": "错。" } ], )");
    lesson::Lesson lesson = read(text);
    ASSERT_EQ(lesson::add_translation(lesson, R"({ "raftarium": 1, "language": "de", "misconceptions": ["Falsch."] })"),
              std::nullopt);
    EXPECT_EQ(lesson.misconceptions.at(0).in("de"), "Falsch.");
    EXPECT_NE(lesson::print(lesson::check(lesson), "de").find("Often believed, and wrong: Falsch."), std::string::npos);
    const auto problem = lesson::add_translation(
        lesson, R"({ "raftarium": 1, "language": "fr", "misconceptions": ["Faux.", "Encore."] })");
    ASSERT_TRUE(problem);
    EXPECT_EQ(problem->location, "misconceptions[1]");
}

TEST(Translation, rejects_what_does_not_fit_the_lesson) {
    EXPECT_EQ(translation_error(R"({ "raftarium": 1, "language": "zh" })"),
              "language: is \"zh\", expected a language that the lesson does not have yet");
    EXPECT_EQ(translation_error(R"({ "raftarium": 1, "language": "de", "chapters": { "x": {} } })"),
              "chapters.x: unknown key, expected the id of a chapter");
    EXPECT_EQ(
        translation_error(R"({ "raftarium": 1, "language": "de", "chapters": { "c": { "beats": { "x": {} } } } })"),
        "chapters.c.beats.x: unknown key, expected the id of a step of this chapter");
    EXPECT_EQ(translation_error(R"({ "raftarium": 1, "language": "de",
                           "chapters": { "c": { "beats": { "b": { "why": "x" } } } } })"),
              "chapters.c.beats.b.why: is \"x\", expected nothing: this step has no question");
}

} // namespace
