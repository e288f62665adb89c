// The shipped lessons have no defects, are complete in every language, and show the same world at each step in any
// order of navigation.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <deque>
#include <filesystem>
#include <fstream>
#include <regex>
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
        const bool is_translation = entry.path().stem().has_extension(); // such as walkthrough.de.json
        if (entry.path().extension() == ".json" && !is_translation) names.push_back(entry.path().stem().string());
    }
    std::ranges::sort(names);
    return names;
}

// Figure 8 of the paper refutes "a majority stores it, so it is committed", and one lesson teaches that.
TEST(ShippedLessons, name_the_term_of_an_entry_where_a_majority_commits_it) {
    const std::regex concludes(R"(majority[^.]* stores? [^.]*(, so|:|, A|, it) [^.]*commit)");
    int conclusions = 0;
    for (const std::string& name : shipped_lesson_names()) {
        const lesson::CompiledLesson shipped = load_checked(read_text(lessons_folder() / (name + ".json")));
        for (std::size_t i = 0; i < shipped.steps.size(); ++i) {
            const lesson::Texts& texts = shipped.step(i).text;
            const std::string text(texts.in("en"));
            if (!std::regex_search(text, concludes)) continue;
            ++conclusions;
            EXPECT_NE(text.find("term"), std::string::npos) << name << ": " << text;
            EXPECT_NE(texts.in("zh").find("任期"), std::string::npos) << name << ": " << text;
        }
    }
    EXPECT_GE(conclusions, 8);
}

TEST(ShippedLessons, the_cluster_that_meets_the_timing_requirement_has_the_factor_that_the_lesson_demands) {
    const lesson::CompiledLesson timing = load_checked(read_text(lessons_folder() / "timing.json"));
    const auto text_of = [&](const char* id) {
        return std::string(timing.step(timing.find_step(id).value()).text.in("en"));
    };
    const sim::Timing& times = timing.episodes.front().config.timing;
    const sim::Time round_trip = 2 * times.latency.max;
    EXPECT_NE(text_of("in-between").find("at least ten times"), std::string::npos);
    EXPECT_GE(times.election.min, 10 * round_trip);
    EXPECT_NE(text_of("broadcast-time").find("at most " + std::to_string(round_trip / sim::kMillisecond) + " ms"),
              std::string::npos);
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

TEST_P(Shipped, every_step_has_a_claim_a_pointer_or_a_note) {
    for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
        const lesson::Step& step = lesson.step(i);
        EXPECT_FALSE(step.expect.empty() && step.pointers.empty() && step.notes.empty()) << step.id;
    }
}

// Links and progress files count numbers, so the golden file of a released lesson stays as it is if a step is divided.
TEST_P(Shipped, has_the_golden_world_after_every_number) {
    std::ostringstream found;
    for (std::size_t number = 1; number <= lesson.last_number(); ++number) {
        const std::size_t first = lesson.first_with_number(number);
        const std::size_t last = lesson.last_with_number(number);
        found << lesson.step(first).id << ' ' << lesson.steps[first].start << ' ' << lesson.steps[last].end << ' '
              << std::hex << sim::digest(at_end(last)) << std::dec << '\n';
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
