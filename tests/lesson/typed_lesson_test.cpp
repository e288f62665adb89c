// Lessons as people type them without the manual.
#include <gmock/gmock.h>

#include "raft/lesson/compile.h"
#include "raft/lesson/lesson_json.h"

namespace {

std::string bilingual_lesson(const std::string& steps, const std::string& world = R"({"nodes": 5})") {
    return R"({"raftarium": 1, "languages": ["en", "zh"], "title": "Mine", "chapters": [{"title": "One", "world": )" +
           world + R"(, "beats": [)" + steps + "]}]}";
}

std::vector<std::string> locations_of_problems(const std::string& text) {
    const std::vector<file::Problem> problems = lesson::find_problems(text, {});
    EXPECT_EQ(problems.at(0), std::get<file::Problem>(lesson::read_lesson(text, {})));
    std::vector<std::string> locations;
    locations.reserve(problems.size());
    for (const file::Problem& problem : problems)
        locations.push_back(problem.location.substr(problem.location.find('.') + 1));
    return locations;
}

TEST(TypedLesson, needs_neither_ids_nor_a_text_for_each_language) {
    const std::string text = bilingual_lesson(R"({"text": "First"}, {"id": "step-1", "text": "Second"},
        {"text": "Third", "until": 900, "ask": {"question": "A leader?", "why": "A timeout.", "choices": [
            {"text": "Sure", "right_when": {"leader": "exists"}}, {"text": "No", "right_when": {"leader": "none"}}]}})");
    EXPECT_THAT(lesson::find_problems(text, {}), testing::IsEmpty());
    const lesson::CompiledLesson checked = lesson::check(std::get<lesson::Lesson>(lesson::read_lesson(text, {})));
    EXPECT_THAT(checked.defects, testing::IsEmpty());
    EXPECT_EQ(checked.step(0).text.in("zh"), "First");
    EXPECT_EQ(checked.find_step("step-1"), 1U) << "a given id wins over a generated one";
    EXPECT_EQ(checked.find_step("step-3"), 2U);
}

TEST(TypedLesson, has_all_its_problems_named_together) {
    const std::string text = bilingual_lesson(R"(
        {"text": "a", "inputs": [{"after": 0, "do": "partition", "nodes": "AB"}, {"after": 0, "do": "write"}]},
        7, {"text": "b", "wait": 1, "pause": 2, "speed": 0, "until": "soon"})");
    EXPECT_THAT(locations_of_problems(text),
                testing::ElementsAre("beats[0].inputs[0].nodes", "beats[0].inputs[1].do", "beats[1]", "beats[2].wait",
                                     "beats[2].pause", "beats[2].speed", "beats[2].until"));
    EXPECT_THAT(lesson::find_problems(text, {})[0].message, testing::HasSubstr("one of after, do, groups"));
}

TEST(TypedLesson, is_not_blamed_for_the_consequences_of_a_problem) {
    const std::string step = R"({"text": "a", "inputs": [{"after": 0, "do": "kill", "node": "E"}]})";
    EXPECT_THAT(locations_of_problems(bilingual_lesson(step, R"({"nodes": "five"})")),
                testing::ElementsAre("world.nodes"));
}

} // namespace
