// The practice screen, as students and teachers use it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <algorithm>

#include "app/practice/practice_text.h"
#include "app/practice/quiz_table.h"
#include "app/practice/quiz_text.h"
#include "raft/lesson/compile.h"
#include "tests/app/homework/sample_class.h"
#include "tests/app/practice/practice_helpers.h"

namespace app_tests {
namespace {

using testing::HasSubstr;

using namespace practice_helpers;

TEST(ShippedChallenges, are_each_solved_at_par_and_not_by_doing_nothing) {
    for (const app::Exercise& exercise : shipped_challenges().exercises) {
        SCOPED_TRACE(exercise.id);
        EXPECT_EQ(app::mark_task(shipped_challenges(), exercise, "", {}).finish().score, 0);
        const app::TaskMark mark =
            app::mark_task(shipped_challenges(), exercise, "", right_answer(shipped_challenges(), exercise, ""))
                .finish();
        EXPECT_EQ(mark.score, 1);
        if (const auto* challenge = std::get_if<lesson::Challenge>(&exercise.task.what)) {
            EXPECT_FALSE(practice::Attempt(*challenge, exercise.setup).is_solved());
            EXPECT_EQ(mark.move_count, challenge->par);
        }
    }
}

TEST(Practice, the_walkthrough_ends_by_offering_the_first_challenge) {
    for (auto setup : {app_tests::Setup{}, phone()}) {
        setup.lesson = "walkthrough";
        Interface ui(setup);
        ui.apply(app::GoToStep{ui.lesson()->lesson().steps.size() - 1});
        ui.apply(app::ContinueLesson{});
        ui.click("lesson_next");
        EXPECT_EQ(screen_as<app::TaskScreen>(ui).exercise().id, "elect-a-leader");
    }
}

TEST(Practice, a_finger_solves_the_first_challenge_and_the_progress_is_kept) {
    const TempFolder folder;
    {
        Interface ui(phone(folder.path()));
        ui.apply(app::ShowPlace{"practice"});
        ui.click("practice.first");
        for (const char* control : {"timeout A", "node B", "timeout B", "menu.undo", "node A", "deliver 1"}) {
            EXPECT_THAT(ui.controls_smaller_than(44), testing::IsEmpty());
            ui.click(control);
        }
        ui.click("deliver 2");
        EXPECT_TRUE(challenge_of(ui).is_finished());
        EXPECT_THAT(ui.program().screen_reader_text(), HasSubstr("majority"));
    }
    Interface ui(phone(folder.path()));
    ui.apply(app::ShowPlace{"practice"});
    ui.click("practice.next_open");
    EXPECT_EQ(screen_as<app::TaskScreen>(ui).exercise().id, "commit-a-write");
}

TEST(Practice, a_wrong_decision_names_the_line_of_figure_2) {
    Interface ui;
    ui.apply(app::OpenLink{"#challenge=whose-log-is-newer"});
    ui.click("choice_yes");
    EXPECT_THAT(ui.program().screen_reader_text(),
                testing::AllOf(HasSubstr("Not quite"), HasSubstr("Figure 2, RequestVote step 2")));
}

TEST(Practice, keeps_the_run_and_its_keys_out_of_the_way) {
    Interface ui;
    ui.pause_at(500 * sim::kMillisecond);
    ui.apply(app::Select{render::NodeTarget{0}});
    ui.apply(app::PlayOrPause{});
    ui.click("place_practice");
    const sim::World before = ui.world();
    ui.press("K");
    ui.run_frames(10);
    EXPECT_TRUE(ui.world() == before);
    ui.press("Esc");
    EXPECT_FALSE(ui.program().is_on_page());
}

TEST(Practice, every_random_question_has_a_reason_in_every_language) {
    for (std::size_t kind = 0; kind < lesson::kQuestionKinds.size(); ++kind) {
        for (std::uint64_t seed = 1; seed <= 10; ++seed) {
            for (const practice::Quiz& quiz :
                 practice::generate_quizzes(static_cast<lesson::QuestionKind>(kind), seed)) {
                for (const app::Language& language : languages().all()) {
                    const std::string reason = app::quiz_reason(quiz, language.catalog);
                    const std::string details = app::quiz_details(quiz, language.catalog);
                    // A brace would be an unfilled placeholder, and an underscore an untranslated key.
                    EXPECT_TRUE(!reason.empty() && (reason + details).find_first_of("{_") == std::string::npos)
                        << kind << ' ' << seed << reason;
                }
            }
        }
    }
}

TEST(QuizTable, the_bar_for_safe_entries_lies_under_no_other_entry) {
    const practice::Logs logs{{{2, 3, 4}}, {{2, 5}}, {{2, 5}}};
    render::TermTable table = app::table_of(logs);
    table.safe = practice::safe_entries({logs});
    render::View view;
    view.theme = &render::light_theme();
    view.catalog = &app_tests::languages().get("en").catalog;
    const render::Scene scene = render::term_table_scene(table, view, {800, 600});
    std::string marked;
    for (const auto& hit : scene.hits) {
        const auto is_its_bar = [&](const render::Shape& shape) {
            const auto* bar = std::get_if<render::Box>(&shape);
            return bar != nullptr && bar->fill == view.theme->leader && bar->rect.right() > hit.rect->x &&
                   std::abs(bar->rect.y - hit.rect->bottom()) < bar->rect.height;
        };
        const auto& entry = std::get<render::EntryTarget>(hit.target);
        if (std::ranges::any_of(scene.shapes, is_its_bar))
            marked += raft::name_of(entry.node) + std::to_string(entry.index);
    }
    EXPECT_EQ(marked, "A1B1B2C1C2"); // the safe log is "2 5", and A has only its first entry
}

TEST(NewChallenge, begins_at_the_present_moment_and_has_a_par) {
    Interface ui;
    ui.pause_at(500 * sim::kMillisecond);
    ui.apply(app::ApplyInputs{std::vector<sim::Input>{sim::Kill{2}, sim::Request{1, 0, {raft::Op::Set, 5}}}});
    ui.pause_at(700 * sim::kMillisecond);
    const sim::World moment = ui.world();
    ui.click("place_teach");
    ui.click("teacher.challenge");
    wait_until_idle(ui);
    ASSERT_EQ(screen_as<app::NewChallengeScreen>(ui).maker().status(), app::ChallengeMaker::Status::Ready)
        << screen_as<app::NewChallengeScreen>(ui).maker().lesson_text();
    save_as(ui, "teacher.save", ui.folder() / "mine.json");
    ui.apply(app::OpenFile{(ui.folder() / "mine.json").string()});
    const practice::Attempt& attempt = challenge_of(ui).attempt();
    for (raft::NodeId node = 0; node < moment.node_count(); ++node) {
        EXPECT_EQ(attempt.world().servers[node].up, moment.servers[node].up);
        EXPECT_EQ(attempt.world().servers[node].node.log, moment.servers[node].node.log);
    }
    EXPECT_EQ(attempt.challenge().par, 5U); // a timeout, two requests and two votes
}

TEST(ShowOfHands, is_entered_twice_and_the_class_then_answers) {
    Interface ui({.lesson = "walkthrough"});
    const lesson::CompiledLesson& lesson = ui.lesson()->lesson();
    const auto asking =
        std::ranges::find_if(lesson.steps, [](const lesson::CompiledStep& step) { return step.question.has_value(); });
    ui.apply(app::GoToStep{static_cast<std::size_t>(asking - lesson.steps.begin())});
    ui.click("show_of_hands");
    ui.click("hands_1_1"); // first round, first choice
    ui.type("12");
    ui.click("other_round");
    const ImGuiWindow* stage = window_of("###stage");
    EXPECT_GE(window_of("###hands_window")->Pos.y, stage->Pos.y + stage->Size.y);
    EXPECT_EQ(ImGui::GetTopMostPopupModal(), nullptr) << "it would dim the stage";
    ui.click("hands_2_2");
    ui.type("9");
    ui.click("accept");
    ASSERT_TRUE(ui.lesson()->pending_choice());
    EXPECT_EQ(ui.lesson()->pending_choice()->chosen, 1U); // the second round decides
}

TEST(ShowOfHands, second_round_takes_numbers_without_a_click) {
    Interface ui({.lesson = "walkthrough"});
    ui.apply(app::GoToStep{ui.lesson()->lesson().find_step("first-timeout").value()});
    ui.click("show_of_hands");
    ui.click("other_round");
    ui.run_frames(3); // Dear ImGui moves the focus in the following frames
    ui.type("9");
    ui.click("accept");
    ASSERT_TRUE(ui.lesson()->pending_choice());
    EXPECT_EQ(ui.lesson()->pending_choice()->chosen, 0U);
}

} // namespace
} // namespace app_tests
