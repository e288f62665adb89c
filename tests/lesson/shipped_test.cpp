// The shipped lessons have no defects, are complete in every language, and show the same world at each step in any
// order of navigation.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <deque>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "raft/lesson/compile.h"
#include "raft/lesson/lesson.h"
#include "raft/lesson/lesson_json.h"
#include "raft/lesson/print.h"
#include "raft/sim/random.h"
#include "raft/sim/world.h"
#include "tests/golden.h"
#include "tests/lesson/lesson_text.h"
#include "tests/source_folder.h"

namespace {

namespace fs = std::filesystem;

const fs::path& lessons_folder() {
    static const fs::path kFolder = tests::source_folder() / "assets" / "lessons";
    return kFolder;
}

std::string read_text(const fs::path& path) {
    std::ifstream file(path);
    std::ostringstream text;
    text << file.rdbuf();
    return text.str();
}

lesson::CompiledLesson load_checked(const std::string& text) {
    auto result = lesson::read_lesson(text, lesson_test::parts());
    if (const auto* problem = std::get_if<file::Problem>(&result)) {
        ADD_FAILURE() << problem->location << ": " << problem->message;
        return {};
    }
    lesson::CompiledLesson checked = lesson::check(std::move(std::get<lesson::Lesson>(result)));
    for (const lesson::Defect& defect : checked.defects)
        ADD_FAILURE() << defect.location << ": " << defect.message;
    return checked;
}

std::vector<std::string> shipped_lesson_names() {
    std::vector<std::string> names;
    for (const auto& entry : fs::directory_iterator(lessons_folder())) {
        if (entry.path().extension() == ".json") names.push_back(entry.path().stem().string());
    }
    std::ranges::sort(names);
    return names;
}

class Shipped : public testing::TestWithParam<std::string> {
  protected:
    Shipped() : lesson(load_checked(read_text(lessons_folder() / (GetParam() + ".json")))) {
        for (const lesson::CompiledEpisode& episode : lesson.episodes)
            runs.push_back(episode.run());
    }

    const sim::World& at_end(std::size_t step) { return runs[lesson.steps[step].episode].at(lesson.steps[step].end); }

    // The digest of the world at the end of the step, played by the simulator alone.
    std::uint64_t direct_digest(std::size_t step) const {
        const lesson::CompiledEpisode& episode = lesson.episodes[lesson.steps[step].episode];
        sim::World world = sim::make_world(episode.config);
        for (const sim::TimedInput& input : episode.inputs) {
            if (input.at > lesson.steps[step].end) break;
            sim::advance(world, input.at);
            sim::apply(world, input.input);
        }
        sim::advance(world, lesson.steps[step].end);
        return sim::digest(world);
    }

    lesson::CompiledLesson lesson;
    std::deque<history::Run> runs;
};

TEST_P(Shipped, is_in_english_and_chinese) {
    EXPECT_EQ(lesson.lesson.languages, (std::vector<std::string>{"en", "zh"}));
    lesson::for_each_text(lesson.lesson, [](const lesson::TextLocation& location, const lesson::Texts& texts) {
        EXPECT_TRUE(texts.has("en") && texts.has("zh")) << location.path;
        EXPECT_NE(texts.in("en"), texts.in("zh")) << location.path;
    });
}

TEST_P(Shipped, prints_every_step) {
    for (const char* language : {"en", "zh"}) {
        const std::string text = lesson::print(lesson, language);
        for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
            EXPECT_NE(text.find(lesson::strip_markup(lesson.step(i).text.in(language))), std::string::npos) << i;
        }
    }
}

TEST_P(Shipped, every_step_has_a_claim_or_a_pointer) {
    for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
        EXPECT_FALSE(lesson.step(i).expect.empty() && lesson.step(i).pointers.empty()) << lesson.step(i).id;
    }
}

TEST_P(Shipped, has_the_golden_world_after_every_step) {
    std::ostringstream found;
    for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
        found << lesson.step(i).id << ' ' << lesson.steps[i].start << ' ' << lesson.steps[i].end << ' ' << std::hex
              << sim::digest(at_end(i)) << std::dec << '\n';
    }
    golden::expect("lesson", GetParam(), found.str());
}

TEST_P(Shipped, worlds_are_the_same_going_backward_and_forward) {
    std::vector<std::uint64_t> forward;
    for (std::size_t i = 0; i < lesson.steps.size(); ++i)
        forward.push_back(sim::digest(at_end(i)));
    for (std::size_t i = lesson.steps.size(); i-- > 0;) {
        EXPECT_EQ(sim::digest(at_end(i)), forward[i]) << lesson.step(i).id;
        EXPECT_EQ(direct_digest(i), forward[i]) << lesson.step(i).id;
    }
}

TEST_P(Shipped, has_the_same_worlds_in_any_order_of_steps) {
    std::vector<std::uint64_t> expected_digests;
    for (std::size_t i = 0; i < lesson.steps.size(); ++i)
        expected_digests.push_back(direct_digest(i));
    sim::Random random(7);
    const auto last = static_cast<std::int64_t>(lesson.steps.size()) - 1;
    std::int64_t position = 0;
    for (int round = 0; round < 400; ++round) {
        const std::int64_t roll = random.between(0, 9);
        if (roll < 5) position = std::min(position + 1, last);
        if (roll >= 5 && roll < 9) position = std::max<std::int64_t>(position - 1, 0);
        if (roll == 9) position = random.between(0, last);
        const auto step = static_cast<std::size_t>(position);
        // The user takes over on a new branch, which must not change the lesson.
        if (random.chance(20)) {
            history::Run& run = runs[lesson.steps[step].episode];
            const history::BranchId user_branch = run.fork({0, lesson.steps[step].end});
            run.record({user_branch, lesson.steps[step].end}, sim::Kill{0});
            run.at({user_branch, lesson.steps[step].end + 300 * sim::kMillisecond});
        }
        ASSERT_EQ(sim::digest(at_end(step)), expected_digests[step])
            << "round " << round << ", step " << lesson.step(step).id;
    }
}

TEST_P(Shipped, steps_are_contiguous_and_never_go_back_in_time) {
    for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
        const lesson::CompiledStep& step = lesson.steps[i];
        EXPECT_LE(step.start, step.end);
        const bool same_episode = i > 0 && lesson.steps[i - 1].episode == step.episode;
        EXPECT_TRUE(!same_episode || lesson.steps[i - 1].end == step.start);
    }
}

INSTANTIATE_TEST_SUITE_P(Lessons, Shipped, testing::ValuesIn(shipped_lesson_names()), [](const auto& instance) {
    std::string name = instance.param;
    std::ranges::replace(name, '-', '_');
    return name;
});

TEST(Walkthrough, has_five_chapters) {
    const lesson::CompiledLesson lesson = load_checked(read_text(lessons_folder() / "walkthrough.json"));
    ASSERT_EQ(lesson.lesson.chapters.size(), 5U);
    EXPECT_GE(lesson.steps.size(), 60U);
}

TEST(LessonsReadme, example_is_a_complete_lesson_without_defects) {
    const std::string readme = read_text(lessons_folder() / "README.md");
    const std::string_view fence = "```json\n";
    const std::size_t begin = readme.find(fence);
    ASSERT_NE(begin, std::string::npos);
    const std::size_t end = readme.find("```", begin + fence.size());
    const lesson::CompiledLesson lesson = load_checked(readme.substr(begin + fence.size(), end - begin - fence.size()));
    EXPECT_EQ(lesson.steps.size(), 3U);
}

} // namespace
