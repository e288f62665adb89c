// The practice exam: its questions, a try, and the result.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "app/framework/lesson_library.h"
#include "tests/app/practice/practice_helpers.h"

namespace app_tests {
namespace {

using testing::HasSubstr;
using namespace practice_helpers;

app::ExamSource shipped_source() {
    return std::get<app::ExamSource>(app::load_exam_source(assets()));
}

void answer_correctly(Interface& ui) {
    for (const std::string& id : right_buttons(*exam_of(ui).shown_question()))
        ui.choose({id});
}

void answer_wrongly(Interface& ui) {
    const app::ExamQuestion& question = *exam_of(ui).shown_question();
    const auto* quiz = std::get_if<practice::Quiz>(&question.what);
    const std::vector<std::string> choices = quiz != nullptr ? quiz->choices : std::vector<std::string>{"0", "1"};
    ui.choose({"choice_" + choices[choices[0] == question.correct_answer() ? 1 : 0]});
}

TEST(Exam, asks_about_the_ideas_that_it_declares_and_no_question_of_the_try_before) {
    Interface ui({.page = "place=learn"});
    const std::vector<std::string>& needs = ui.program().course().exam()->needs;
    const app::ExamSource source = shipped_source();
    std::set<std::string> earlier;
    for (std::uint32_t number = 1; number <= 5; ++number) {
        std::set<std::string> ideas;
        std::set<std::string> texts;
        std::size_t repeated = 0;
        const std::vector<app::ExamQuestion> questions =
            app::exam_questions(source, {.number = number, .edition = app::kExamEdition});
        for (const app::ExamQuestion& question : questions) {
            ideas.insert(question.idea);
            const std::string text = app::question_as_text(question, languages().get("en"));
            texts.insert(text);
            repeated += earlier.count(text);
        }
        EXPECT_THAT(ideas, testing::UnorderedElementsAreArray(needs));
        EXPECT_EQ(texts.size(), questions.size());
        EXPECT_EQ(repeated, 0U) << number;
        earlier = texts;
    }
    for (const app::Language& language : languages().all()) {
        for (const std::string& idea : needs)
            EXPECT_TRUE(language.catalog.contains("idea." + idea)) << idea;
    }
}

TEST(Exam, the_engine_confirms_every_situation_and_its_answer_has_no_favourite_position) {
    const app::ExamSource source = shipped_source();
    for (const lesson::Defect& defect : lesson::check(source.situations).defects)
        ADD_FAILURE() << defect.location << ": " << defect.message;
    std::set<std::ptrdiff_t> positions;
    for (std::uint32_t number = 1; number <= 4; ++number) {
        for (const app::ExamQuestion& question :
             app::exam_questions(source, {.number = number, .edition = app::kExamEdition})) {
            const auto* situation = std::get_if<app::ExamSituation>(&question.what);
            if (situation == nullptr) continue;
            const std::size_t correct = std::stoul(question.correct_answer());
            positions.insert(std::ranges::find(situation->order, correct) - situation->order.begin());
        }
    }
    EXPECT_THAT(positions, testing::ElementsAre(0, 1, 2, 3));
}

TEST(Exam, neither_the_shortest_nor_the_longest_choice_is_right_in_more_than_a_third_of_the_situations) {
    const lesson::CompiledLesson situations = lesson::compile(shipped_source().situations);
    for (const app::Language& language : languages().all()) {
        const auto length_of = [&](const lesson::Choice& choice) {
            const auto begins_character = [](char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) != 0x80U; };
            return std::ranges::count_if(choice.text.in(language.code), begins_character);
        };
        std::size_t shortest_wins = 0;
        std::size_t longest_wins = 0;
        for (std::size_t i = 0; i < situations.steps.size(); ++i) {
            if (!situations.steps[i].question) continue;
            const auto& choices = situations.step(i).question->choices;
            const auto right_length = length_of(choices[situations.steps[i].question->correct]);
            if (right_length == length_of(std::ranges::min(choices, {}, length_of))) ++shortest_wins;
            if (right_length == length_of(std::ranges::max(choices, {}, length_of))) ++longest_wins;
        }
        EXPECT_LE(3 * std::max(shortest_wins, longest_wins), situations.lesson.chapters.size()) << language.code;
    }
}

TEST(Exam, earns_its_tick_only_at_the_pass_mark_that_it_announces) {
    for (const int right : {27, 28}) {
        const TempFolder folder;
        store_exam_try(folder, 5);
        Interface ui({.folder = folder.path(), .page = "exam=practice"});
        int skipped = 0;
        while (const app::ExamQuestion* question = exam_of(ui).shown_question()) {
            if (skipped < 35 - right && std::ranges::count(app::kKeyIdeas, question->idea) == 0) {
                ++skipped;
            } else {
                answer_correctly(ui);
            }
            ui.click("practice.next");
        }
        ui.choose({"practice_exam.finish", "practice_exam.finish_anyway"});
        EXPECT_EQ(ui.program().course().is_done(*ui.program().course().exam()), right == 28);
        EXPECT_EQ(card_score(ui, "exam=practice"), std::to_string(right) + " of 35 right");
        ui.click("practice_exam.again");
        EXPECT_THAT(ui.program().screen_reader_text(), HasSubstr("You pass with 28"));
    }
}

TEST(Exam, one_mistake_on_a_key_idea_passes_and_two_do_not) {
    app::ExamTry exam{.number = 5, .edition = app::kExamEdition};
    const std::vector<app::ExamQuestion> questions = app::exam_questions(shipped_source(), exam);
    for (const app::ExamQuestion& question : questions)
        exam.answers[question.id] = question.correct_answer();
    exam.answers.erase("old-terms-1");
    exam.answers.erase("up-to-date-1");
    EXPECT_TRUE(app::mark_exam(questions, exam).is_passed());
    exam.answers.erase("up-to-date-2");
    EXPECT_FALSE(app::mark_exam(questions, exam).is_passed());
}

TEST(Exam, a_stored_try_of_the_second_edition_needs_only_the_pass_mark) {
    app::ExamTry exam{.number = 5, .edition = 2};
    const std::vector<app::ExamQuestion> questions = app::exam_questions(shipped_source(), exam);
    for (const app::ExamQuestion& question : questions) {
        if (std::ranges::count(app::kKeyIdeas, question.idea) == 0)
            exam.answers[question.id] = question.correct_answer();
    }
    const app::ExamResult result = app::mark_exam(questions, exam);
    EXPECT_EQ(result.total.right, 26U);
    EXPECT_TRUE(result.is_passed());
}

TEST(Exam, names_the_missed_ideas_and_continue_leads_to_each_until_it_is_revised) {
    const TempFolder folder;
    store_exam_try(folder, 5);
    {
        Interface ui({.folder = folder.path(), .page = "exam=practice"});
        while (const app::ExamQuestion* question = exam_of(ui).shown_question()) {
            if (question->idea == "up-to-date" || question->idea == "fault-model") {
                answer_wrongly(ui);
            } else {
                answer_correctly(ui);
            }
            ui.click("practice.next");
        }
        ui.click("practice_exam.finish");
        EXPECT_THAT(
            ui.program().screen_reader_text(),
            testing::AllOf(testing::StartsWith("Not passed: 31 of 35 right"), HasSubstr("Comparing logs: 0 of 3 right"),
                           HasSubstr("Comparing logs · Crashes and Byzantine faults")));
        ui.click("practice_exam.continue");
        EXPECT_EQ(ui.course_item()->key(), "lesson=vote-refused");
        ui.apply(app::GoToStep{2});
    }
    Interface ui({.folder = folder.path(), .page = "place=learn"});
    ui.choose({"continue_path"});
    EXPECT_EQ(ui.course_item()->key(), "lesson=vote-refused");
    EXPECT_EQ(ui.lesson()->step(), 2U);
    ui.apply(app::GoToStep{ui.lesson()->lesson().steps.size() - 1});
    ui.choose({"place_learn", "continue_path"});
    const lesson::CompiledLesson& tolerates = ui.lesson()->lesson();
    EXPECT_EQ(tolerates.chapter_of(ui.lesson()->step()).id, "crashes-not-lies");
    ui.apply(app::GoToStep{tolerates.first_step(2) - 1});
    EXPECT_EQ(ui.program().course().lesson_to_revise(), nullptr);
}

TEST(Exam, the_cards_show_the_scores_of_earlier_versions_before_anything_is_opened) {
    const TempFolder answers_only;
    copy_stored_practice(answers_only, "first-exam");
    {
        Interface ui({.folder = answers_only.path(), .page = "place=practice"});
        EXPECT_EQ(card_score(ui, "exam=practice"), "20 of 20 right");
        const std::string score = card_score(ui, "challenge=accept-entries");
        ui.apply(app::OpenLink{"#challenge=accept-entries"});
        EXPECT_EQ(score, std::to_string(quiz_of(ui).right_count()) + " of 6 right so far");
    }
    const TempFolder by_case;
    copy_stored_practice(by_case, "scores-by-case");
    Interface ui({.folder = by_case.path(), .page = "place=practice"});
    EXPECT_EQ(card_score(ui, "question=electable"), "2 of 3 right so far");
    EXPECT_EQ(card_score(ui, "question=safe"), "");
}

TEST(Exam, its_overview_fits_the_screen_and_finish_asks_if_answers_are_missing) {
    for (app_tests::Setup setup : {app_tests::Setup{.size = {1280, 720}}, phone()}) {
        const TempFolder folder;
        store_exam_try(folder, 5);
        setup.folder = folder.path();
        Interface ui(setup);
        ui.apply(app::OpenLink{"#exam=practice"});
        answer_correctly(ui);
        ui.choose({"practice_exam.overview", "practice_exam.finish"});
        EXPECT_THAT(ui.program().screen_reader_text(), HasSubstr("34 questions have no answer"));
        EXPECT_GT(ui.rect_of("question_1").value().y, 0);
        for (const char* id : {"question_35", "practice_exam.finish_anyway"})
            EXPECT_LT(ui.rect_of(id).value().bottom(), ImGui::GetIO().DisplaySize.y) << id;
        ui.press("Enter");
        EXPECT_EQ(exam_of(ui).shown_question(), &exam_of(ui).questions()[1]);
    }
}

TEST(Exam, a_stored_try_of_the_first_edition_keeps_its_questions_and_the_next_try_has_the_new_ones) {
    const TempFolder folder;
    copy_stored_practice(folder, "first-exam");
    Interface ui({.folder = folder.path(), .page = "exam=practice"});
    EXPECT_THAT(ui.program().screen_reader_text(), testing::StartsWith("Passed: 20 of 20 right"));
    ui.choose({"practice_exam.again", "practice_exam.begin"});
    EXPECT_EQ(exam_of(ui).questions().size(), 35U);
}

// The stored drills have all cases and a second round, so this fails if the choice of their questions changes.
TEST(Exam, a_stored_try_of_the_second_edition_keeps_its_questions_and_so_do_stored_drills) {
    const TempFolder folder;
    copy_stored_practice(folder, "drills");
    Interface ui({.folder = folder.path(), .page = "exam=practice"});
    EXPECT_THAT(ui.program().screen_reader_text(), testing::StartsWith("Passed: 30 of 30 right"));
    for (const std::string_view kind : lesson::kQuestionKinds) {
        ui.apply(app::OpenLink{"#question=" + std::string(kind)});
        EXPECT_TRUE(quiz_of(ui).is_finished()) << kind;
        EXPECT_EQ(quiz_of(ui).right_count() + 1, quiz_of(ui).count()) << kind;
    }
}

TEST(Exam, shows_the_same_texts_and_buttons_after_a_right_and_a_wrong_answer) {
    std::array<std::vector<std::string>, 2> pages;
    for (const bool is_right : {false, true}) {
        const TempFolder folder;
        store_exam_try(folder, 7);
        Interface ui({.folder = folder.path(), .page = "exam=practice"});
        while (exam_of(ui).shown_question() != nullptr) {
            if (is_right) {
                answer_correctly(ui);
            } else {
                answer_wrongly(ui);
            }
            ui.program().accessibility().refresh();
            ui.run_frames(1);
            std::string page;
            for (const app::AccessibleNode& node : ui.program().accessibility().nodes())
                page += node.name + ' ' + node.description + (node.is_disabled ? " (disabled)\n" : "\n");
            EXPECT_THAT(page, HasSubstr("of 35"));
            pages[is_right ? 1 : 0].push_back(page);
            ui.click("practice.next");
        }
    }
    EXPECT_EQ(pages[0].size(), 35U);
    EXPECT_EQ(pages[0], pages[1]);
}

TEST(Exam, keeps_its_answers_and_its_result_when_the_program_closes) {
    const TempFolder folder;
    store_exam_try(folder, 3);
    const app_tests::Setup setup{.folder = folder.path(), .page = "exam=practice"};
    {
        Interface ui(setup);
        answer_wrongly(ui);
        ui.click("practice.next");
        answer_correctly(ui);
    }
    {
        Interface ui(setup);
        EXPECT_EQ(exam_of(ui).shown_question(), &exam_of(ui).questions()[2]);
        ui.click("practice_exam.overview");
        ui.press("Enter");
        ASSERT_FALSE(ui.is_finished()) << "Enter does not finish while questions are open";
        ui.choose({"practice_exam.finish", "practice_exam.finish_anyway"});
    }
    Interface ui(setup);
    EXPECT_THAT(ui.program().screen_reader_text(), testing::StartsWith("Not passed: 1 of 35 right"));
    ui.choose({"practice_exam.again", "practice_exam.to_result"});
    EXPECT_THAT(ui.program().screen_reader_text(), testing::StartsWith("Not passed: 1 of 35 right"));
    ui.choose({"practice_exam.again", "practice_exam.begin", "practice_exam.overview"});
    EXPECT_EQ(ui.program().screen_reader_text(), "0 of 35 answered");
}

TEST(Exam, each_missed_question_leads_to_its_run_and_to_the_lesson_that_teaches_its_idea) {
    const TempFolder folder;
    store_exam_try(folder, 2);
    Interface ui({.folder = folder.path(), .page = "exam=practice"});
    answer_correctly(ui);
    ui.choose({"practice_exam.overview", "practice_exam.finish", "practice_exam.finish_anyway"});
    EXPECT_FALSE(ui.exists("lesson_1"));
    const std::vector<app::ExamQuestion> questions = exam_of(ui).questions();
    for (std::size_t index = 1; index < questions.size(); ++index) {
        const app::ExamQuestion& question = questions[index];
        SCOPED_TRACE(question.id);
        ui.choose({"lesson_" + std::to_string(index + 1)});
        const app::CourseItem& lesson = *ui.course_item();
        EXPECT_THAT(lesson.teaches, testing::Contains(question.idea));
        EXPECT_EQ(ui.lesson()->step() > 0, lesson.chapters.contains(question.idea));
        ui.apply(app::GoBack{});

        const auto* quiz = std::get_if<practice::Quiz>(&question.what);
        if (quiz != nullptr && quiz->kind == practice::Quiz::Kind::Possible && quiz->correct == "no") continue;
        ui.choose({"show_" + std::to_string(index + 1)});
        ASSERT_FALSE(ui.program().is_on_page());
        EXPECT_THAT(ui.lesson()->lesson().defects, testing::IsEmpty());
        while (!ui.program().is_on_page())
            ui.program().apply(app::ContinueLesson{});
        ui.run_frames();
        ASSERT_THAT(ui.program().screen_reader_text(), testing::StartsWith("Not passed: 1 of 35 right"));
    }
}

TEST(Exam, page_down_and_enter_both_lead_to_the_next_question) {
    const TempFolder folder;
    store_exam_try(folder, 7);
    Interface ui({.folder = folder.path(), .page = "exam=practice"});
    for (const char* key : {"PgDn", "PgDn", "Enter"}) {
        ui.type("1");
        ui.press(key);
    }
    EXPECT_EQ(exam_of(ui).shown_question(), &exam_of(ui).questions()[3]);
}

TEST(Exam, practice_offers_it_and_the_exam_questions_before_the_challenges) {
    const TempFolder folder;
    store_exam_try(folder, 1);
    Interface ui({.size = {393, 660},
                  .folder = folder.path(),
                  .pointing_device = app::PointingDevice::Touch,
                  .page = "place=practice"});
    for (const char* card : {"exam=practice", "question=electable"})
        EXPECT_LT(ui.rect_of(card).value().bottom(), 660) << card;
    ui.choose({"exam=practice"});
    EXPECT_THAT(ui.controls_smaller_than(44), testing::IsEmpty());
}

TEST(Exam, a_damaged_file_is_named_with_its_problem) {
    const TempFolder folder;
    std::filesystem::copy(assets() / "exam", folder.path() / "exam");
    std::filesystem::copy(assets() / "lessons" / "write-then-read.json", folder.path() / "exam" / "situations.json",
                          std::filesystem::copy_options::overwrite_existing);
    const auto problem = std::get<file::Problem>(app::load_exam_source(folder.path()));
    EXPECT_THAT(problem.location, HasSubstr("situations.json"));
    EXPECT_THAT(problem.message, HasSubstr("expected a second step that asks"));
}

} // namespace
} // namespace app_tests
