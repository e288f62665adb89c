// The students' copy lacks the solutions, and still leads to the same questions and marks.
#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

#include "app/homework/assignment_editor.h"
#include "tests/app/homework/homework_helpers.h"

namespace app_tests::practice_helpers {
namespace {

TEST(StudentCopy, has_the_identity_and_the_digests_of_the_teachers_copy) {
    for (const char* name : {"students-copy/teacher.json", "code-challenge/assignment.json", "practice/assignment.json",
                             "assignment-id/assignment.json", "assignment-id/pinned.json"}) {
        const app::Assignment original = assignment_in(stored_file(name));
        const std::string text = app::student_copy(original);
        EXPECT_THAT(text, testing::Not(testing::AnyOf(testing::HasSubstr("SECRET"), testing::HasSubstr("wrong_line"))));
        const auto copy = std::get<app::Assignment>(app::read_assignment(text, shipped_challenges()));
        EXPECT_EQ(copy.fingerprint, original.fingerprint) << name;
        const auto essence = [](const app::Exercise& task) {
            return std::tie(task.id, task.digest, task.points, task.setup, task.text);
        };
        EXPECT_TRUE(std::ranges::equal(copy.exercises, original.exercises, {}, essence, essence)) << name;
    }
}

TEST(StudentCopy, gives_a_hand_in_whose_line_the_teachers_copy_marks) {
    const app::Assignment original = assignment_in(stored_file("students-copy/teacher.json"));
    for (const auto& [line, hundredths] : {std::pair("line 1", 0), {"line 2", 100}, {"line 3", 100}}) {
        Interface ui;
        ui.apply(app::OpenFile{stored_file("students-copy/students.json")});
        sign_in(ui, "Ann");
        app::AssignmentWork work = screen_as<app::AssignmentScreen>(ui).work();
        app::ChallengePlayer player = work.resume_challenge(0);
        player.give(line);
        work.record(0, player);
        std::vector<app::HandInRow> rows;
        app::add_rows({}, work.hand_in_file("en").text, rows).finish();
        app::mark_row(original, rows.at(0)).finish();
        EXPECT_EQ(total_points(original, rows.at(0)), hundredths) << line;
    }
}

TEST(StudentCopy, cannot_be_edited_into_a_file_that_judges_lines) {
    for (const char* key : {"for_students", "homework"}) {
        auto copy = nlohmann::json::parse(read_text_file(stored_file("students-copy/students.json")));
        copy.erase(key);
        const app::LoadedAssignment loaded = app::read_assignment(copy.dump(), shipped_challenges());
        EXPECT_EQ(std::get<file::Problem>(loaded).location, "step 1 'the-code': task.wrong_line");
    }
}

} // namespace
} // namespace app_tests::practice_helpers
