// Plays lessons without a window: every step must show exactly the world that the engine computes for it.
#include "app/play/lesson/lesson_player.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <limits>

#include "app/framework/lesson_library.h"
#include "app/play/lesson/lesson_text.h"
#include "raft/sim/random.h"
#include "tests/app/interface.h"
#include "tests/sweep.h"

namespace {

using app::LessonPlayer;
using Phase = LessonPlayer::Phase;
constexpr app::LessonOptions kNoQuestions{.ask_first = false};
constexpr app::LessonOptions kWithQuestions{.ask_first = true};

// The lesson and the session that it drives.
struct Playback {
    explicit Playback(const std::string& name) : lesson(app_tests::shipped_lesson(name)) {}
    LessonPlayer lesson;
    app::Session session{file::Scenario{}};

    std::size_t steps() const { return lesson.lesson().steps.size(); }

    // Returns the engine's world at a time within the step, simulated from scratch.
    sim::World world_at(std::size_t step, sim::Time at) const {
        const lesson::CompiledLesson& compiled = lesson.lesson();
        return compiled.episodes[compiled.steps[step].episode].run().at(at);
    }
    std::uint64_t end_digest(std::size_t step) const {
        return sim::digest(world_at(step, lesson.lesson().steps[step].end));
    }
    void play_to_end() {
        for (int i = 0; i < 100'000 && session.playing(); ++i) {
            session.tick(0.05);
            lesson.tick(session, 0.05, kNoQuestions);
        }
    }
};

class EveryLesson : public testing::TestWithParam<std::string> {};
INSTANTIATE_TEST_SUITE_P(Shipped, EveryLesson, testing::ValuesIn(app_tests::shipped_names("lessons")),
                         [](const auto& test) { return app_tests::test_name(test.param); });

TEST_P(EveryLesson, continuing_shows_the_end_of_each_step_and_going_back_shows_the_same) {
    Playback p(GetParam());
    p.lesson.go_to(p.session, 0, kNoQuestions);
    for (std::size_t step = 0; step < p.steps(); ++step) {
        ASSERT_EQ(p.lesson.step(), step);
        if (p.lesson.phase() == Phase::Playing) p.lesson.proceed(p.session, kNoQuestions);
        ASSERT_EQ(p.lesson.phase(), Phase::Finished);
        ASSERT_FALSE(p.session.playing());
        ASSERT_EQ(sim::digest(p.session.world()), p.end_digest(step)) << p.lesson.content().id;
        p.lesson.proceed(p.session, kNoQuestions);
    }
    ASSERT_EQ(p.lesson.step(), p.steps() - 1) << "there is no step after the last";
    for (std::size_t step = p.steps() - 1; step > 0; --step) {
        p.lesson.go_back(p.session);
        ASSERT_EQ(p.lesson.step(), step - 1);
        ASSERT_EQ(sim::digest(p.session.world()), p.end_digest(step - 1)) << p.lesson.content().id;
    }
    p.lesson.go_back(p.session);
    EXPECT_EQ(p.lesson.step(), 0U);
}

TEST_P(EveryLesson, step_plays_to_its_end_and_stays_there) {
    Playback p(GetParam());
    for (std::size_t step = 0; step < p.steps(); ++step) {
        p.lesson.go_to(p.session, step, kNoQuestions);
        ASSERT_EQ(sim::digest(p.session.world()), sim::digest(p.world_at(step, p.lesson.compiled_step().start)));
        p.play_to_end();
        ASSERT_EQ(p.lesson.step(), step);
        ASSERT_EQ(p.lesson.phase(), Phase::Finished);
        ASSERT_EQ(sim::digest(p.session.world()), p.end_digest(step)) << p.lesson.content().id;
    }
}

TEST_P(EveryLesson, random_navigation_always_shows_the_right_world) {
    Playback p(GetParam());
    sim::Random random(7);
    const auto pick = [&random](std::int64_t count) { return static_cast<std::size_t>(random.between(0, count - 1)); };
    p.lesson.go_to(p.session, 0, kWithQuestions);
    for (std::uint64_t i = 0; i < tests::run_count(100, 400); ++i) {
        switch (pick(7)) {
            case 0: p.lesson.go_back(p.session); break;
            case 1: p.lesson.go_to(p.session, pick(static_cast<std::int64_t>(p.steps())), kWithQuestions); break;
            case 2: p.lesson.apply(p.session, app::ApplyInputs{sim::Kill{0}}); break;
            case 3: p.lesson.apply(p.session, app::StepToNextEvent{}); break;
            case 4:
                p.session.tick(0.1);
                p.lesson.tick(p.session, 0.1, kWithQuestions);
                break;
            case 5: p.lesson.choose(p.session, 0); break;
            default: p.lesson.proceed(p.session, kWithQuestions); break;
        }
        if (p.lesson.taken_over()) continue;
        const lesson::CompiledStep& compiled_step = p.lesson.compiled_step();
        ASSERT_GE(p.session.now(), compiled_step.start);
        ASSERT_LE(p.session.now(), compiled_step.end);
        if (p.lesson.phase() == Phase::Finished) {
            ASSERT_EQ(p.session.now(), compiled_step.end);
        }
        if (p.lesson.phase() == Phase::Asking) {
            ASSERT_EQ(p.session.now(), compiled_step.start);
        }
        ASSERT_EQ(sim::digest(p.session.world()), sim::digest(p.world_at(p.lesson.step(), p.session.now())));
    }
}

TEST(LessonPlayer, input_starts_a_user_branch_and_leaves_the_step_unchanged) {
    Playback p("walkthrough");
    p.lesson.go_to(p.session, *p.lesson.lesson().find_step("silence"), kNoQuestions);
    p.session.tick(0.5);
    const std::uint64_t before = sim::digest(p.session.world());
    const sim::Time at = p.session.now();
    ASSERT_TRUE(p.session.playing());

    p.lesson.apply(p.session, app::ApplyInputs{sim::Kill{0}});
    EXPECT_TRUE(p.lesson.taken_over());
    EXPECT_FALSE(p.session.world().servers[0].up);
    EXPECT_EQ(p.session.now(), at);
    p.session.tick(60);
    p.lesson.tick(p.session, 60, kNoQuestions);
    EXPECT_GT(p.session.now(), p.lesson.compiled_step().end) << "the user's own run has no end";

    p.lesson.proceed(p.session, kNoQuestions);
    EXPECT_FALSE(p.lesson.taken_over());
    EXPECT_EQ(sim::digest(p.session.world()), before);
    EXPECT_TRUE(p.session.playing());
    p.lesson.proceed(p.session, kNoQuestions);
    EXPECT_EQ(sim::digest(p.session.world()), p.end_digest(p.lesson.step()));
}

TEST(LessonPlayer, user_branch_lacks_the_later_inputs_of_the_lesson) {
    Playback p("walkthrough");
    p.lesson.go_to(p.session, *p.lesson.lesson().find_step("asks-for-5") - 1, kNoQuestions);
    p.lesson.proceed(p.session, kNoQuestions);
    p.lesson.apply(p.session, app::StepToNextEvent{});
    ASSERT_TRUE(p.lesson.taken_over());
    EXPECT_FALSE(p.session.has_later_inputs());
}

TEST(LessonPlayer, keeps_the_bookmarks_of_the_users_own_run) {
    Playback p("walkthrough");
    std::size_t other_episode_step = 0; // the first step of another episode
    while (p.lesson.lesson().steps[other_episode_step].episode == p.lesson.lesson().steps[0].episode)
        ++other_episode_step;
    p.lesson.go_to(p.session, other_episode_step - 1, kNoQuestions);
    p.lesson.apply(p.session, app::ApplyInputs{sim::Kill{0}});
    p.lesson.apply(p.session, app::SetBookmark{p.session.now(), "mine"});
    p.lesson.go_to(p.session, other_episode_step, kNoQuestions);
    EXPECT_TRUE(p.session.bookmarks().empty()) << "the bookmarks belong to another run";
    p.lesson.apply(p.session, app::RestoreBranch{});
    ASSERT_TRUE(p.lesson.taken_over());
    ASSERT_EQ(p.session.bookmarks().size(), 1U);
    EXPECT_EQ(p.session.bookmarks().front().name, "mine");
}

TEST(LessonPlayer, input_without_effect_does_not_take_over) {
    Playback p("walkthrough");
    p.lesson.go_to(p.session, 0, kNoQuestions);
    p.lesson.apply(p.session, app::ApplyInputs{sim::Heal{}});
    p.lesson.apply(p.session, app::ApplyInputs{sim::Kill{8}});
    EXPECT_FALSE(p.lesson.taken_over());
}

TEST(LessonPlayer, late_key_press_does_not_skip_the_next_step) {
    Playback p("walkthrough");
    const std::size_t step = *p.lesson.lesson().find_step("silence");
    for (const double late : {0.1, 0.6}) {
        p.lesson.go_to(p.session, step, kNoQuestions);
        p.play_to_end();
        ASSERT_EQ(p.lesson.phase(), Phase::Finished);
        p.lesson.tick(p.session, late, kNoQuestions);
        p.lesson.proceed(p.session, kNoQuestions);
        EXPECT_EQ(p.lesson.step(), late < app::kLatePressSeconds ? step : step + 1);
    }
    p.lesson.go_to(p.session, step, kNoQuestions);
    p.play_to_end();
    p.lesson.proceed(p.session, kNoQuestions);
    p.lesson.proceed(p.session, kNoQuestions);
    EXPECT_EQ(p.lesson.step(), step + 1) << "a second press skips the rest";
    p.lesson.go_to(p.session, p.steps() - 1, kNoQuestions);
    p.lesson.proceed(p.session, kNoQuestions);
    EXPECT_TRUE(p.lesson.at_end()) << "no animation delays what the user asked for";
}

TEST(LessonPlayer, play_pause_and_speed_do_not_take_over) {
    Playback p("walkthrough");
    p.lesson.go_to(p.session, *p.lesson.lesson().find_step("no-leader"), kNoQuestions);
    const double step_speed = p.session.speed();
    p.lesson.apply(p.session, app::PlayOrPause{});
    EXPECT_FALSE(p.session.playing());
    p.lesson.apply(p.session, app::PlayOrPause{});
    EXPECT_TRUE(p.session.playing());
    p.lesson.apply(p.session, app::SetSpeed{step_speed / 2});
    EXPECT_FALSE(p.lesson.taken_over());
    EXPECT_DOUBLE_EQ(p.session.speed(), step_speed / 2);

    // The speed factor also applies to later steps.
    p.lesson.go_to(p.session, *p.lesson.lesson().find_step("votes"), kNoQuestions);
    EXPECT_DOUBLE_EQ(p.session.speed(), static_cast<double>(p.lesson.content().speed) / 1000 / 2);
}

TEST(LessonPlayer, asks_before_the_step_and_answers_at_the_deciding_step) {
    Playback p("walkthrough");
    const auto question_step = [&] {
        for (std::size_t i = 0; i < p.steps(); ++i) {
            const auto& question = p.lesson.lesson().steps[i].question;
            if (question && question->decided_at > i) return i;
        }
        return std::size_t{0};
    }();
    const std::size_t deciding_step = p.lesson.lesson().steps[question_step].question->decided_at;
    p.lesson.go_to(p.session, question_step - 1, kWithQuestions);
    if (p.lesson.phase() == Phase::Playing) p.lesson.proceed(p.session, kWithQuestions);
    p.lesson.proceed(p.session, kWithQuestions);
    ASSERT_EQ(p.lesson.step(), question_step);
    ASSERT_EQ(p.lesson.phase(), Phase::Asking);
    EXPECT_EQ(sim::digest(p.session.world()), p.end_digest(question_step - 1));
    p.lesson.choose(p.session, 99); // no such choice
    ASSERT_EQ(p.lesson.phase(), Phase::Asking);

    p.lesson.choose(p.session, 0);
    for (int i = 0; i < 100 && !(p.lesson.step() == deciding_step && p.lesson.phase() == Phase::Finished); ++i) {
        EXPECT_FALSE(p.lesson.outcome());
        p.lesson.proceed(p.session, kWithQuestions);
    }
    const auto outcome = p.lesson.outcome();
    ASSERT_TRUE(outcome);
    EXPECT_EQ(outcome->asked_at, question_step);
    EXPECT_EQ(outcome->chosen, std::optional<std::size_t>(0));
    EXPECT_EQ(outcome->correct, p.lesson.lesson().steps[question_step].question->correct);
}

TEST(LessonPlayer, shows_the_answer_to_a_skipped_question) {
    Playback p("walkthrough");
    p.lesson.go_to(p.session, 0, kWithQuestions);
    std::size_t questions = 0;
    std::size_t answered = 0;
    while (!p.lesson.at_end()) {
        if (p.lesson.phase() == Phase::Asking) ++questions;
        if (p.lesson.phase() == Phase::Finished && p.lesson.outcome()) {
            EXPECT_FALSE(p.lesson.outcome()->chosen);
            const auto body = app::body_of(p.lesson, app_tests::languages().get("en").catalog, {"en", {}});
            for (const app::CardParagraph& paragraph : body.paragraphs)
                EXPECT_EQ(paragraph.kind, app::CardParagraph::Kind::Text)
                    << "the answer has no verdict, and the normal text size";
            ++answered;
        }
        ASSERT_FALSE(p.lesson.pending_choice());
        p.lesson.proceed(p.session, kWithQuestions);
    }
    EXPECT_GT(questions, 0U);
    EXPECT_EQ(answered, questions);
}

TEST(LessonPlayer, shows_no_answers_if_questions_are_disabled) {
    Playback p("walkthrough");
    p.lesson.go_to(p.session, 0, kNoQuestions);
    while (!p.lesson.at_end()) {
        ASSERT_FALSE(p.lesson.outcome());
        p.lesson.proceed(p.session, kNoQuestions);
    }
}

TEST(LessonPlayer, choice_is_pending_until_the_question_is_decided) {
    std::size_t seen = 0;
    for (const std::string& name : app_tests::shipped_names("lessons")) {
        Playback p(name);
        for (std::size_t step = 0; step < p.steps(); ++step) {
            const auto& question = p.lesson.lesson().steps[step].question;
            if (!question) continue;
            p.lesson.go_to(p.session, step, kWithQuestions);
            EXPECT_FALSE(p.lesson.pending_choice());
            p.lesson.choose(p.session, 1);
            while (!p.lesson.outcome()) {
                ASSERT_LE(p.lesson.step(), question->decided_at) << name;
                if (p.lesson.phase() != Phase::Asking) {
                    ASSERT_TRUE(p.lesson.pending_choice()) << name << " " << p.lesson.content().id;
                    EXPECT_EQ(p.lesson.pending_choice()->asked_at, step);
                    EXPECT_EQ(p.lesson.pending_choice()->chosen, 1U);
                    ++seen;
                }
                p.lesson.proceed(p.session, kNoQuestions);
            }
            EXPECT_FALSE(p.lesson.pending_choice());
        }
    }
    EXPECT_GT(seen, 0U);
}

TEST(LessonPlayer, auto_advance_counts_down_and_skips_a_question) {
    Playback p("walkthrough");
    std::size_t question_step = 0;
    while (!p.lesson.lesson().steps[question_step].question)
        ++question_step;
    const app::LessonOptions options{.ask_first = true, .words_per_minute = 200, .reading_seconds = 4};
    p.lesson.go_to(p.session, question_step, options);
    ASSERT_TRUE(p.lesson.is_asking());
    EXPECT_DOUBLE_EQ(p.lesson.seconds_to_answer(options), 4 + app::kSecondsToAnswer);
    EXPECT_EQ(p.lesson.seconds_to_answer(kWithQuestions), std::numeric_limits<double>::infinity());
    p.lesson.tick(p.session, 3 + app::kSecondsToAnswer, options);
    ASSERT_TRUE(p.lesson.is_asking());
    EXPECT_DOUBLE_EQ(p.lesson.seconds_to_answer(options), 1);
    p.lesson.tick(p.session, 1.5, options);
    EXPECT_FALSE(p.lesson.is_asking());
    EXPECT_EQ(p.lesson.step(), question_step);
}

TEST(LessonPlayer, auto_advance_continues_after_the_reading_time) {
    Playback p("walkthrough");
    const app::LessonOptions options{.ask_first = false, .words_per_minute = 200, .reading_seconds = 4};
    p.lesson.go_to(p.session, 0, options);
    p.lesson.tick(p.session, 3.9, options);
    EXPECT_EQ(p.lesson.step(), 0U);
    p.lesson.tick(p.session, 0.2, options);
    EXPECT_EQ(p.lesson.step(), 1U);
}

} // namespace
