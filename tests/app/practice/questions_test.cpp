// Generated questions, as students and teachers use them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "app/practice/answer_lessons.h"
#include "app/practice/drill.h"
#include "app/practice/quiz_table.h"
#include "app/practice/quiz_text.h"
#include "raft/practice/question_cases.h"
#include "tests/app/interface.h"
#include "tests/app/practice/practice_helpers.h"

namespace app_tests {
namespace {

using practice::Quiz;

const app::QuizPlayer& question_in(Interface& ui) {
    return practice_helpers::quiz_of(ui);
}

// Gives the right or a wrong answer, and returns the id of the case from which the question was generated.
std::string_view answer_question(Interface& ui, bool correctly) {
    const Quiz quiz = question_in(ui).quiz();
    const auto first_wrong_choice = [&] { return quiz.choices[quiz.choices[0] == quiz.correct ? 1 : 0]; };
    ui.apply(app::GiveAnswer{{}, correctly ? quiz.correct : first_wrong_choice()});
    return quiz.case_id;
}

TEST(ShippedQuestions, are_never_solved_by_the_first_choice_and_rarely_by_chance) {
    const auto shipped = std::get<app::Assignment>(app::load_challenges(assets()));
    int tasks = 0;
    for (const app::Exercise& exercise : shipped.exercises) {
        if (exercise.task.cases.empty()) continue;
        ++tasks;
        for (std::uint32_t restarts = 0; restarts < 10; ++restarts) {
            bool first_choice_fails = false;
            double chance = 1;
            for (const Quiz& quiz : app::first_drill_round(exercise.task.cases, restarts)) {
                first_choice_fails |= quiz.choices.front() != quiz.correct;
                chance /= static_cast<double>(quiz.choices.size());
            }
            EXPECT_TRUE(first_choice_fails) << exercise.id;
            EXPECT_LE(chance, 0.05) << exercise.id;
        }
    }
    EXPECT_GE(tasks, 10);
    // By chance alone, three answers would be the same for every fourth seed. The generator must mix them.
    for (std::uint64_t seed = 0; seed < 40; ++seed) {
        const auto quizzes = practice::quizzes_of_cases(std::vector<std::string>(3, "vote-once"), seed);
        EXPECT_THAT(std::ranges::count(quizzes, std::string("yes"), &Quiz::correct), testing::AnyOf(1, 2));
    }
}

TEST(Questions, a_second_try_has_other_answers_and_a_reload_resumes_it) {
    const TempFolder folder;
    const auto solve = [](Interface& ui) {
        answer_question(ui, /*correctly=*/true);
        while (question_in(ui).number() < question_in(ui).count()) {
            ui.click("practice.next");
            answer_question(ui, /*correctly=*/true);
        }
        return question_in(ui).answer();
    };
    {
        Interface ui({.folder = folder.path(), .page = "challenge=grant-a-vote"});
        const app::Answer first = solve(ui);
        ui.click("practice.restart");
        EXPECT_NE(solve(ui), first);
    }
    Interface ui({.folder = folder.path(), .page = "challenge=grant-a-vote"});
    EXPECT_EQ(question_in(ui).right_count(), question_in(ui).count());
}

TEST(Drill, brings_back_what_was_missed_in_a_new_form_also_after_a_reload_and_its_card_shows_the_score) {
    for (const char* key : {"question=safe", "challenge=grant-a-vote"}) {
        SCOPED_TRACE(key);
        const TempFolder folder;
        Quiz missed;
        std::size_t asked = 0;
        {
            Interface ui({.folder = folder.path(), .page = key});
            missed = question_in(ui).quiz();
            for (const std::size_t count = question_in(ui).count(); asked < count; ++asked) {
                answer_question(ui, /*correctly=*/asked > 0);
                ui.click("practice.next");
            }
        }
        Interface ui({.folder = folder.path(), .page = key});
        const app::CourseItem& item = *ui.course_item();
        std::set<std::string> answers;
        for (; ui.course_item() == &item; ++asked) {
            ASSERT_FALSE(ui.program().course().is_done(item));
            const Quiz quiz = question_in(ui).quiz();
            EXPECT_FALSE(quiz.logs == missed.logs && quiz.node == missed.node);
            answers.insert(quiz.correct);
            EXPECT_EQ(answer_question(ui, /*correctly=*/true), missed.case_id);
            ui.click("practice.next");
        }
        EXPECT_THAT(answers, testing::Contains(testing::Ne(missed.correct))) << "repeating the answer must not pass";
        EXPECT_TRUE(ui.program().course().is_done(item));
        EXPECT_EQ(ui.course_item(), ui.program().course().after(&item));
        // An unfinished second try leaves the score alone.
        ui.apply(app::OpenLink{std::string("#") + key});
        ui.click("practice.restart");
        answer_question(ui, /*correctly=*/false);
        EXPECT_EQ(practice_helpers::card_score(ui, key),
                  std::to_string(asked - 1) + " of " + std::to_string(asked) + " right");
    }
}

TEST(Drill, brings_back_a_question_without_a_case_unchanged) {
    Interface ui({.page = "challenge=one-vote"});
    const Quiz missed = question_in(ui).quiz();
    for (std::size_t i = 0, count = question_in(ui).count(); i < count; ++i) {
        answer_question(ui, /*correctly=*/i > 0);
        ui.click("practice.next");
    }
    EXPECT_TRUE(question_in(ui).quiz().node == missed.node && question_in(ui).quiz().message == missed.message);
    answer_question(ui, /*correctly=*/true);
    EXPECT_TRUE(question_in(ui).is_finished());
}

TEST(Drill, continues_the_tries_of_an_older_progress_file) {
    const TempFolder folder;
    practice_helpers::copy_stored_practice(folder, "first-exam");
    Interface ui({.folder = folder.path(), .page = "challenge=follow-the-commit"});
    EXPECT_EQ(question_in(ui).right_count(), 4U);
    ui.choose({"practice.restart", "menu.undo"});
    EXPECT_EQ(question_in(ui).right_count(), 4U);
    answer_question(ui, /*correctly=*/true);
    EXPECT_THAT(ui.program().screen_reader_text(), testing::EndsWith("completed these questions.\n5 of 5 right"));

    ui.apply(app::OpenLink{"#challenge=accept-entries"});
    EXPECT_EQ(question_in(ui).right_count(), 5U);
    EXPECT_EQ(question_in(ui).number(), 7U);

    ui.apply(app::OpenLink{"#question=repair"});
    EXPECT_EQ(question_in(ui).count(), 2U) << "one of its three cases was solved";
}

TEST(Drill, names_the_check_that_decides_whether_logs_can_occur) {
    const std::map<std::string_view, std::string> checks{
        {"term-order", "Check 1"}, {"log-matching", "Check 2"}, {"one-leader", "Check 3"}, {"election", "Check 4"}};
    Interface ui({.page = "question=possible"});
    EXPECT_THAT(ui.program().screen_reader_text(), testing::HasSubstr("Four checks: 1. Terms never decrease"));
    for (std::size_t left = question_in(ui).count(); left > 0; --left) {
        const std::string_view case_id = answer_question(ui, /*correctly=*/false);
        const bool can_occur = question_in(ui).quiz().correct == "yes";
        EXPECT_THAT(ui.program().screen_reader_text(),
                    testing::HasSubstr(can_occur ? "All four checks pass" : checks.at(case_id)));
        ui.click("practice.next");
    }
}

TEST(Questions, show_me_plays_the_answer_and_back_returns_to_the_question) {
    Interface ui;
    for (const char* link :
         {"#question=electable", "#question=safe", "#question=repair", "#challenge=count-the-copies"}) {
        SCOPED_TRACE(link);
        ui.apply(app::OpenLink{link});
        EXPECT_FALSE(ui.enabled("quiz.show"));
        answer_question(ui, /*correctly=*/false);
        const Quiz quiz = question_in(ui).quiz();
        ui.click("quiz.show");
        ASSERT_NE(ui.lesson(), nullptr);
        ui.click("back");
        EXPECT_TRUE(question_in(ui).quiz().logs == quiz.logs && question_in(ui).quiz().node == quiz.node);
        EXPECT_NE(question_in(ui).given(), nullptr);
    }
}

// The bold words with which the run of a question must end.
std::string expected_answer(const Quiz& quiz) {
    const std::string answer = app::choice_text(quiz, quiz.correct, languages().get("en").catalog);
    switch (quiz.kind) {
        case Quiz::Kind::Possible: return "these logs can occur.**";
        case Quiz::Kind::Electable: return "logs, " + answer + " can be elected.**";
        case Quiz::Kind::Safe: return "safe entry: " + answer + ".**";
        case Quiz::Kind::Repair: return "kept " + quiz.correct + " of its own entries.**";
        default: return "? **" + answer + ".**";
    }
}

TEST(Questions, show_me_ends_with_the_answer_and_mentions_a_stale_leader_only_if_there_is_one) {
    std::set<Quiz::Kind> kinds;
    std::set<bool> has_stale_leaders;
    for (std::size_t kind = 0; kind < lesson::kQuestionKinds.size(); ++kind) {
        for (const std::string_view id : practice::cases_of(static_cast<lesson::QuestionKind>(kind))) {
            for (std::uint64_t seed = 0; seed < 2; ++seed) {
                const Quiz quiz = practice::quiz_of_case(id, seed);
                const std::optional<practice::PlayedRun> run = practice::run_of(quiz);
                if (!run && !quiz.scenario) continue;
                kinds.insert(quiz.kind);
                const lesson::CompiledLesson shown = app::answer_lesson(quiz, run, languages());
                const std::size_t last = shown.steps.size() - 1;
                EXPECT_THAT(shown.step(last).text.in("en"), testing::HasSubstr(expected_answer(quiz))) << id;
                if (!run) continue;
                history::Run played = shown.episodes.front().run();
                const auto leaders = std::ranges::count(played.at(shown.steps[last].end).servers, raft::Role::Leader,
                                                        [](const sim::Server& server) { return server.node.role; });
                EXPECT_EQ(shown.step(last - 1).text.in("en").starts_with("A leader of an earlier term"), leaders > 1)
                    << id;
                has_stale_leaders.insert(leaders > 1);
            }
        }
    }
    EXPECT_GE(kinds.size(), 14U);
    EXPECT_EQ(has_stale_leaders.size(), 2U); // runs with and without a stale leader have occurred
}

TEST(Questions, a_run_of_typed_logs_ends_with_its_answer) {
    for (const auto& [run, answer] : {std::pair{app::LogsRun::Origin, "these logs can occur"},
                                      {app::LogsRun::Loss, "Entry 3 of term 2 is no longer in any log"},
                                      {app::LogsRun::Repair, "D now has the log of A. **It has kept 2 of"}}) {
        Interface ui;
        ui.apply(app::OpenSetup{});
        ui.apply(app::OpenPastedText{"1 1 2 2 4 / 1 1 2 2 / 1 1 2 / 1 1 3 / 1"});
        ui.apply(app::WatchLogsRun{{}, run});
        ASSERT_NE(ui.lesson(), nullptr);
        const lesson::CompiledLesson& shown = ui.lesson()->lesson();
        EXPECT_THAT(shown.step(shown.steps.size() - 1).text.in("en"), testing::HasSubstr(answer));
    }
}

TEST(Questions, an_answer_moves_no_button_on_a_phone) {
    Interface ui({.scenario = quiet_scenario(), .size = {393, 660}, .pointing_device = app::PointingDevice::Touch});
    for (const std::string id :
         {"one-vote", "remove-entries", "after-a-rejection", "count-the-copies", "answer-a-read", "whose-majority"}) {
        ui.apply(app::OpenLink{"#challenge=" + id});
        const std::string choice = "choice_" + question_in(ui).quiz().choices.back();
        const auto positions = [&] {
            std::vector<std::pair<float, float>> corners;
            for (const char* control : {choice.c_str(), "practice.next"})
                corners.emplace_back(ui.rect_of(control).value().x, ui.rect_of(control).value().y);
            return corners;
        };
        const auto before = positions();
        EXPECT_THAT(ui.controls_smaller_than(44), testing::IsEmpty()) << id;
        ui.click(choice);
        EXPECT_EQ(positions(), before) << id;
    }
}

TEST(Questions, a_repeated_vote_is_explained_by_the_earlier_vote) {
    Interface ui({.page = "challenge=one-vote"});
    ui.choose({"choice_yes", "practice.next", "choice_no", "practice.next", "choice_yes"});
    EXPECT_THAT(ui.program().screen_reader_text(),
                testing::AllOf(testing::HasSubstr("C grants its vote"), testing::HasSubstr("it already voted for A")));
}

TEST(Questions, the_answer_highlights_the_entries_that_violate_log_matching) {
    // The first and the last log agree at index 3, but differ at index 2.
    Quiz quiz{.logs = {{{1, 1, 3}}, {{1}}, {{1, 2, 3}}}};
    quiz.possibility = practice::possibility_of({quiz.logs});
    EXPECT_THAT(app::table_of(quiz).rows[2].highlighted, testing::IsEmpty());
    EXPECT_THAT(app::answered_table_of(quiz).rows[1].highlighted, testing::IsEmpty());
    EXPECT_THAT(app::answered_table_of(quiz).rows[2].highlighted, testing::ElementsAre(2U, 3U));
}

TEST(Questions, the_answer_shows_the_copies_even_if_the_leader_has_removed_itself) {
    // Finds a question in which the leader steps down.
    Quiz quiz = practice::quiz_of_case("single-change", 0);
    for (std::uint64_t seed = 1; quiz.after.role == raft::Role::Leader; ++seed)
        quiz = practice::quiz_of_case("single-change", seed);
    const auto stores_it = [&](const render::TermTable::Row& row) {
        return row.match_index == quiz.node.configuration_index;
    };
    EXPECT_EQ(std::ranges::count_if(app::answered_table_of(quiz).rows, stores_it), 2);
}

TEST(Questions, the_editor_spreads_them_from_easy_to_hard) {
    Interface ui;
    ui.choose({"place_teach", "teacher.assignment"});
    ui.type("Week 1");
    ui.choose({"add_possible", "add_possible", "add_safe", "add_safe", "add_safe"});
    ui.click("teacher.try");
    ASSERT_TRUE(practice_helpers::is_on<app::AssignmentScreen>(ui));
    std::vector<std::string> cases;
    for (const app::Exercise& exercise :
         practice_helpers::screen_as<app::AssignmentScreen>(ui).work().assignment().exercises)
        cases.push_back(exercise.task.cases.at(0));
    EXPECT_THAT(cases, testing::ElementsAre("one-leader", "term-order", "with-conflicts", "on-majority", "figure-8"));
}

} // namespace
} // namespace app_tests
