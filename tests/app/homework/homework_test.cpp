// Homework in the window: from the editor to the students, and back as marks.
#include <gmock/gmock.h>

#include <algorithm>

#include "app/homework/feedback.h"
#include "app/homework/worksheet.h"
#include "app/practice/quiz_text.h"
#include "tests/app/homework/homework_helpers.h"
#include "tests/app/homework/sample_class.h"
#include "tests/heap_size.h"
#include "tests/sweep.h"

namespace app_tests::practice_helpers {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

std::size_t occurrences(std::string_view text, std::string_view part) {
    std::size_t count = 0;
    for (std::size_t at = text.find(part); at != std::string_view::npos; at = text.find(part, at + 1))
        ++count;
    return count;
}

TEST(Homework, goes_from_the_teacher_to_three_students_and_back) {
    const TempFolder folder;
    const std::filesystem::path assignment = folder.path() / "week.json";
    {
        Interface teacher;
        teacher.click("place_teach");
        teacher.click("teacher.assignment");
        teacher.type("Week 1");
        for (const char* control : {"choose_elect-a-leader", "add_safe"})
            teacher.click(control);
        EXPECT_FALSE(teacher.enabled("teacher.save_students")) << "the teacher would have no copy that marks";
        save_as(teacher, "teacher.save_own", assignment);
        save_as(teacher, "teacher.save_students", folder.path() / "students.json");
    }
    std::vector<std::string> dropped{assignment.string()};
    // A spreadsheet could misread each of these names. The students solve 0, 1 and 2 tasks, in this order.
    const std::array names{"=1+1", "007", "学生"};
    for (std::size_t solved_tasks = 0; solved_tasks < names.size(); ++solved_tasks) {
        Interface student;
        student.apply(app::OpenFile{(folder.path() / "students.json").string()});
        EXPECT_FALSE(student.exists("task_safe-with-conflicts"));
        sign_in(student, names[solved_tasks]);
        student.click("task_elect-a-leader");
        student.choose({"timeout A", "deliver 0"});
        // Message 2 is the deciding vote.
        if (solved_tasks > 0) {
            student.click("deliver 2");
        } else {
            student.choose({"more 2", "drop 2"});
        }
        student.click("back");
        student.click("task_safe-with-conflicts");
        const std::string right = quiz_of(student).quiz().correct;
        student.click("choice_" + std::string(right == "0" ? "1" : "0"));
        EXPECT_TRUE(quiz_of(student).reason().empty());
        if (solved_tasks > 1) student.click("choice_" + right);
        student.click("practice.next");
        dropped.push_back((folder.path() / (std::to_string(solved_tasks) + ".txt")).string());
        // With an unsolved challenge, saving asks for confirmation first.
        if (solved_tasks == 0) student.click("practice.save_answers");
        save_as(student, solved_tasks == 0 ? "practice.hand_in_anyway" : "practice.save_answers", dropped.back());
    }
    Interface teacher;
    teacher.apply(app::OpenDropped{dropped});
    wait_until_idle(teacher);
    teacher.click("marks.save");
    save_as(teacher, "marks.save_table", folder.path() / "marks.csv");
    // The file begins with a byte order mark. Names are escaped so that they are not read as a number or formula.
    EXPECT_EQ(read_text_file(folder.path() / "marks.csv"),
              "\xEF\xBB\xBF"
              R"("student","elect-a-leader","safe-with-conflicts","total","note","file")"
              "\r\n"
              R"("=""007""",1,0,1,"","1.txt")"
              "\r\n"
              R"("'=1+1",0,0,0,"","0.txt")"
              "\r\n"
              R"("学生",1,1,2,"","2.txt")"
              "\r\n");
}

TEST(Homework, worksheets_keep_the_title_as_text_and_only_the_key_has_answers) {
    app::Assignment assignment{.exercises = {{.id = "who", .task = {lesson::QuestionKind::Electable}}}};
    assignment.title.add("en", "<script>");
    const std::string sheets = app::write_worksheets(assignment, 3, false, languages().get("en")).finish().text;
    EXPECT_THAT(sheets, testing::AllOf(HasSubstr("&lt;script&gt;</span> · sheet 3"), Not(HasSubstr("<script>")),
                                       Not(HasSubstr("can get the votes"))));
    EXPECT_THAT(app::write_worksheets(assignment, 3, true, languages().get("en")).finish().text,
                HasSubstr("can get the votes"));
}

TEST(Homework, nine_questions_take_one_leaf_with_the_name_and_number_on_both_sides) {
    app::Assignment assignment;
    for (int count = 1; count <= 9; ++count) {
        assignment.exercises.push_back(
            {.id = std::to_string(count), .task = {static_cast<lesson::QuestionKind>(count % 5 + 1)}});
        const std::string sheets = app::write_worksheets(assignment, 2, false, languages().get("en")).finish().text;
        EXPECT_EQ(occurrences(sheets, "<section>"), 4U); // two sheets with two sides each
        EXPECT_EQ(occurrences(sheets, "sheet 2</h1>Name:"), 2U);
    }
    std::string row = "<tr><th>2</th>";
    for (app::Exercise& exercise : assignment.exercises) {
        exercise.task = {lesson::QuestionKind::Electable};
        row += "<td>" + right_answer(assignment, exercise, "worksheet 2").front() + "</td>";
    }
    const std::string key = app::write_worksheets(assignment, 2, true, languages().get("en")).finish().text;
    EXPECT_THAT(key.substr(0, key.find("</section>")), HasSubstr(row));
}

TEST(Homework, a_task_added_after_older_hand_ins_is_reported_and_undo_brings_back_replaced_changes) {
    Interface ui;
    ui.apply(app::OpenDropped{{stored_file("code-challenge/assignment.json"), stored_file("code-challenge/hand-ins")}});
    ui.choose({"marks.edit", "add_safe"});
    ui.apply(app::OpenFile{stored_file("code-challenge/assignment.json")});
    ui.choose({"menu.undo", "teacher.to_marks"});
    EXPECT_THAT(totals_of(ui), testing::ElementsAre(std::nullopt));
    ui.choose({"marks.edit", "menu.undo", "teacher.to_marks"});
    EXPECT_THAT(totals_of(ui), testing::ElementsAre(150)); // in hundredths of a point
}

TEST(Homework, the_teacher_chooses_which_of_two_hand_ins_counts) {
    const app::Assignment assignment = assignment_in(teacher_copy());
    Interface ui;
    ui.apply(app::OpenDropped{{teacher_copy(), stored_file("../program/downloads/moodle.csv")}});
    open_as_file(ui, "a.txt",
                 app::write_hand_in({"Student 1", assignment.fingerprint, {}}) +
                     app::write_hand_in(perfect_hand_in(assignment, "Student 1")));
    const auto grade = [&] {
        wait_until_idle(ui);
        return std::string(app::read_csv(screen_as<app::MarksScreen>(ui).marking().filled_gradebook("en").finish())
                               .finish()
                               .records[1][4]);
    };
    EXPECT_EQ(grade(), "");
    EXPECT_EQ(screen_as<app::MarksScreen>(ui).marking().results().undecided_count, 1U);
    ui.choose({"row0_student", "review.choose"});
    EXPECT_EQ(grade(), "0.00");
    ui.choose({"row1_student", "review.choose"});
    EXPECT_EQ(grade(), "20.00");
    ui.choose({"row1_student", "review.undo_choice"});
    EXPECT_THAT(totals_of(ui), testing::IsSupersetOf({0, app::max_points(assignment)}));
}

TEST(Homework, keeps_its_hand_ins_when_the_editor_changes_title_order_and_points) {
    for (const std::string folder : {"practice", "assignment-id"}) {
        const app::Assignment before = assignment_in(stored_file(folder + "/assignment.json"));
        // Totals are in hundredths of a point. The edits below remove exercise 1 and add a point to exercise 2.
        const int expected = app::max_points(before) - 100 * before.exercises[1].points + 100;
        Interface ui;
        ui.apply(app::OpenDropped{{stored_file(folder + "/assignment.json"), stored_file(folder + "/hand-ins")}});
        ui.choose({"marks.edit", "title"});
        ui.type("fixed");
        ui.choose(
            {"remove_" + before.exercises[1].id, "down_" + before.exercises[0].id, "more_" + before.exercises[2].id});
        save_as(ui, "teacher.save_own", ui.folder() / "fixed.json");
        ui.click("teacher.to_marks");
        EXPECT_THAT(totals_of(ui), AllOf(Not(testing::IsEmpty()), testing::Each(expected)));

        const app::Assignment after = assignment_in(ui.folder() / "fixed.json");
        EXPECT_THAT(std::string(after.title.in("en")), HasSubstr("fixed"));
        EXPECT_EQ(after.fingerprint, before.fingerprint);
        EXPECT_EQ(after.instructions, before.instructions);
        EXPECT_EQ(after.settings.sign_in, before.settings.sign_in);
        EXPECT_TRUE(after.exercises[1].task == before.exercises[0].task);
        EXPECT_TRUE(after.exercises[1].setup == before.exercises[0].setup);
    }
}

TEST(Homework, takes_the_teachers_own_challenge_and_gets_another_id_when_reused) {
    Interface ui;
    ui.apply(app::OpenFile{teacher_copy()});
    ui.click("teacher.copy");
    ui.choose({"place_teach", "teacher.challenge"});
    wait_until_idle(ui);
    ui.click("teacher.add_to_assignment");
    save_as(ui, "teacher.save_own", ui.folder() / "next.json");
    const app::Assignment next = assignment_in(ui.folder() / "next.json");
    EXPECT_NE(next.fingerprint, assignment_in(teacher_copy()).fingerprint);
    EXPECT_EQ(next.exercises.front().setup.config.options.nodes, 3);
    EXPECT_EQ(next.exercises.back().setup.config.options.nodes, 5);
}

TEST(Homework, a_mark_leads_to_the_answer_and_its_reason_or_to_the_run) {
    const app::Assignment assignment = assignment_in(teacher_copy());
    app::HandIn hand_in = perfect_hand_in(assignment, "Student 1");
    hand_in.answers["own"] = {"timeout A", "deliver 0"};
    hand_in.answers["electable"] = {"ABCDE"};
    hand_in.answers.erase("safe");
    const practice::Quiz quiz = app::quizzes_of(assignment, assignment.exercises[3], "Student 1").front();
    const render::Catalog& catalog = languages().get("en").catalog;
    Interface ui;
    ui.apply(app::OpenFile{teacher_copy()});
    open_as_file(ui, "a.txt", app::write_hand_in(hand_in));
    wait_until_idle(ui);
    ui.click("row0_3");
    EXPECT_THAT(ui.program().screen_reader_text(),
                AllOf(HasSubstr("D and E. The right answer: " + app::choice_text(quiz, quiz.correct, catalog)),
                      HasSubstr(lesson::strip_markup(app::quiz_reason(quiz, catalog, "ABCDE")))));
    ui.click("review4");
    EXPECT_THAT(ui.program().screen_reader_text(), HasSubstr("Not answered"));
    ui.click("review0");
    ui.apply(app::GiveAnswer{{}, "deliver 1"});
    ASSERT_TRUE(screen_as<app::ReviewScreen>(ui).run());
    EXPECT_EQ(screen_as<app::ReviewScreen>(ui).run()->answer(), hand_in.answers["own"]) << "the teacher cannot move";
    ui.choose({"back", "marks.save", "marks.save_feedback"});
    wait_until_idle(ui);
    ui.apply(app::SaveTextFile{(ui.folder() / "feedback.zip").string()});
    app::ZipReader archive({read_text_file(ui.folder() / "feedback.zip")});
    archive.list_entries(1).finish();
    EXPECT_THAT(archive.read(archive.entries().at(0)).finish().value(),
                AllOf(HasSubstr("8 of 13"), HasSubstr("unanswered · 0 / 1"), HasSubstr("wrong · 0 / 2")));
}

TEST(Homework, is_offered_at_the_next_start_but_opens_only_with_the_name) {
    const TempFolder home;
    {
        Interface ui({.folder = home.path()});
        open_as_file(ui, "week.json", app::student_copy(assignment_in(teacher_copy())));
        sign_in(ui, "ÉLÈVE И");
        ui.choose({"task_possible", "choice_yes", "back", "practice.save_answers"});
        EXPECT_EQ(ui.overlays().dialog, app::Dialog::None) << "open tasks ask first";
    }
    Interface ui({.folder = home.path(), .page = "place=learn"});
    ui.click("continue_homework0");
    EXPECT_FALSE(ui.exists("task_possible"));
    sign_in(ui, "somebody else");
    EXPECT_TRUE(open_answers(ui).empty());
    ui.click("practice.sign_out");
    sign_in(ui, "élève и");
    EXPECT_EQ(open_answers(ui).at("possible"), app::Answer{"yes"});

    open_as_file(
        ui, "a.txt",
        app::write_hand_in(
            {"Élève И", screen_as<app::AssignmentScreen>(ui).work().assignment().fingerprint, {{"possible", {"no"}}}}));
    EXPECT_EQ(open_answers(ui).at("possible"), app::Answer{"yes"}) << "the file may be the older one";
    ui.click("practice.take_opened");
    EXPECT_EQ(open_answers(ui).at("possible"), app::Answer{"no"});

    // The teacher replaces the question that the student has answered.
    std::string corrected = app::student_copy(assignment_in(teacher_copy()));
    const std::string_view old_case = "one-leader";
    corrected.replace(corrected.find(old_case), old_case.size(), "term-order");
    open_as_file(ui, "week.json", corrected);
    sign_in(ui, "élève и");
    EXPECT_TRUE(open_answers(ui).empty()) << "the answer was to another question";
    ui.choose({"place_learn", "dismiss_homework0"});
    EXPECT_FALSE(ui.exists("continue_homework0"));
}

TEST(Homework, resumes_from_a_hand_in_on_another_computer_and_shows_no_points) {
    const app::Assignment assignment = assignment_in(teacher_copy());
    const app::HandIn hand_in = perfect_hand_in(assignment, "Student 1");
    std::array files{app::student_copy(assignment), app::write_hand_in(hand_in)};
    for (int order = 0; order < 2; ++order) {
        if (order == 1) std::swap(files[0], files[1]);
        Interface ui;
        open_as_file(ui, "first", files[0]);
        open_as_file(ui, "second", files[1]);
        ASSERT_TRUE(is_on<app::AssignmentScreen>(ui));
        ui.click("sign_in.own");
        EXPECT_EQ(open_answers(ui), hand_in.answers);
        save_as(ui, "practice.save_answers", ui.folder() / "again.txt");
        ui.click("place_learn");
        EXPECT_FALSE(ui.exists("continue_homework0"));
        ui.choose({"place_teach", "teacher.mark"});
        open_as_file(ui, "week.json", app::student_copy(assignment));
        EXPECT_EQ(screen_as<app::MarksScreen>(ui).marking().assignment(), nullptr);
    }
}

TEST(Homework, can_be_edited_and_marked_with_a_finger) {
    constexpr float kFingerPixels = 44;
    Interface ui(phone());
    ui.apply(app::OpenFile{teacher_copy()});
    EXPECT_THAT(ui.controls_smaller_than(kFingerPixels), testing::IsEmpty());
    ui.apply(app::OpenFile{stored_file("assignment-id/hand-ins")});
    wait_until_idle(ui);
    EXPECT_THAT(ui.controls_smaller_than(kFingerPixels), testing::IsEmpty());
    ui.apply(app::ReviewWork{{}, 0, 3});
    EXPECT_THAT(ui.controls_smaller_than(kFingerPixels), testing::IsEmpty());
}

// --- A whole class ---

struct Cost {
    std::size_t steps = 0;
    std::size_t peak_bytes = 0; // the largest growth of the heap since marking began
};

Cost grade_class(const app::Assignment& assignment, int size) {
    const TempFolder folder;
    const std::vector<std::string> paths = write_sample_class(assignment, size, folder.path());
    Cost cost;
    const auto count_step = [&cost, before = tests::heap_size().value_or(0)] {
        ++cost.steps;
        cost.peak_bytes = std::max(before + cost.peak_bytes, tests::heap_size().value_or(0)) - before;
    };
    app::Marking marking;
    marking.set_assignment(assignment);
    marking.add(app::read_download(paths));
    while (marking.is_busy()) {
        marking.step();
        count_step();
    }
    EXPECT_EQ(marking.rows().at(marking.results().attention_first.at(0)).status, app::HandInStatus::Missing);

    const app::Sheet filled = app::read_csv(marking.filled_gradebook("en").finish()).finish();
    std::set<std::size_t> students;
    for (std::size_t i = 0; i < marking.results().students.size(); ++i, count_step()) {
        const app::ExportedText page = app::feedback_page(marking, i, languages().get("en")).finish();
        // The student's number follows the first underscore in the file name.
        const std::size_t student = std::stoul(page.file_name.substr(page.file_name.find('_') + 1));
        students.insert(student);
        // In the sample class, every tenth student hands in nothing, and those with odd numbers lose two points.
        EXPECT_EQ(filled.records.at(student)[2], student % 10 == 0 ? "" : student % 2 == 1 ? "75.00" : "100.00");
        EXPECT_THAT(page.text, HasSubstr(student % 10 == 0 ? "No hand-in" : student % 2 == 1 ? "6 of 8" : "8 of 8"));
    }
    EXPECT_EQ(std::ssize(students), size);
    return cost;
}

// bench/homework_bench.cpp measures the time.
TEST(Homework, of_a_large_class_is_graded_in_steps_and_memory_that_grow_no_faster_than_the_class) {
    app::Assignment assignment = assignment_in(teacher_copy());
    assignment.exercises = {assignment.exercises[0], assignment.exercises[3], assignment.exercises[5],
                            assignment.exercises[6]};
    grade_class(assignment, 10); // loads the languages
    const Cost small = grade_class(assignment, tests::by_size(10, 30));
    const Cost large = grade_class(assignment, tests::by_size(100, 300));
    EXPECT_LE(large.steps, 10 * small.steps);
    if (!tests::heap_size()) GTEST_SKIP() << "this system does not count allocated memory";
    EXPECT_GT(large.peak_bytes, small.peak_bytes);
    EXPECT_LE(large.peak_bytes, 15 * small.peak_bytes); // vectors grow by doubling
}

} // namespace
} // namespace app_tests::practice_helpers
