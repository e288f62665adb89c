// Marking a download from Moodle in the window. tests/program/homework.py tests the readers themselves.
#include <gmock/gmock.h>

#include "tests/app/homework/homework_helpers.h"
#include "tests/app/homework/sample_class.h"

namespace app_tests::practice_helpers {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

class MoodleMarks : public testing::Test {
  protected:
    // Drops the assignment, a Chinese worksheet with this grade, and an archive with a perfect but late hand-in.
    void drop_class(const std::string& grade) {
        const std::string line = app::write_hand_in(perfect_hand_in(assignment, "王伟"));
        app::ZipWriter archive;
        archive.add("王伟_8_assignsubmission_onlinetext/onlinetext.html", line);
        archive.add("李娜_9_assignsubmission_file/submission_metadata.json", "{\"users\":" + std::string(100, '['));
        std::vector paths{(ui.folder() / "moodle.zip").string(), (ui.folder() / "book.csv").string()};
        app::write_whole_file(paths[0], archive.finish());
        app::write_whole_file(paths[1],
                              "标识符,全名,状态,成绩,最高分,允许更改成绩,上次修改,在线文本,上次修改\n"
                              "参与人8,王伟,已提交请评分 - 迟3 天 -  - ," +
                                  grade + ",100.00,是的,2026年12月25日 19:28," + line + ",-\n");
        if (!is_on<app::MarksScreen>(ui)) paths.push_back(teacher_copy());
        ui.apply(app::OpenDropped{paths});
        wait_until_idle(ui);
    }

    std::string saved_grade() {
        wait_until_idle(ui);
        ui.click("marks.save");
        save_as(ui, "marks.save_gradebook", ui.folder() / "filled.csv");
        return std::string(app::read_csv(read_text_file(ui.folder() / "filled.csv")).finish().records.at(1)[3]);
    }

    app::Assignment assignment = assignment_in(teacher_copy());
    Interface ui;
};

TEST_F(MoodleMarks, show_the_status_and_an_odd_file_and_accuse_nobody) {
    drop_class("");
    EXPECT_THAT(ui.program().screen_reader_text(),
                AllOf(HasSubstr("迟3 天"), HasSubstr("李娜: This was not read"), Not(HasSubstr("Another student"))));
    EXPECT_FALSE(ui.exists("marks.replace_grades"));
    EXPECT_EQ(saved_grade(), "100.00");
}

TEST_F(MoodleMarks, replace_a_correction_only_on_a_request_for_that_worksheet) {
    drop_class("50.00");
    EXPECT_THAT(ui.program().screen_reader_text(), HasSubstr("already has the grade 50.00"));
    EXPECT_EQ(saved_grade(), "50.00");
    ui.click("marks.replace_grades");
    EXPECT_EQ(saved_grade(), "100.00");
    drop_class("0.00");
    EXPECT_EQ(saved_grade(), "0.00");
}

TEST_F(MoodleMarks, say_how_to_upload_them_from_saving_until_the_teacher_hides_it) {
    const auto has_steps = HasSubstr("Allow updating records");
    drop_class("");
    ui.click("marks.save");
    save_as(ui, "marks.save_table", ui.folder() / "table.csv");
    EXPECT_THAT(ui.program().screen_reader_text(), Not(has_steps));
    saved_grade();
    EXPECT_THAT(ui.program().screen_reader_text(), has_steps);
    ui.click("marks.close_steps");
    EXPECT_THAT(ui.program().screen_reader_text(), Not(has_steps));
}

TEST_F(MoodleMarks, follow_the_later_file_unless_the_teacher_chooses_the_earlier_one) {
    const std::string folder = "Ann_8_assignsubmission_file/";
    app::Marking marking;
    marking.set_assignment(assignment);
    marking.add(app::Download{
        .rows = {{.path = folder + "a.txt", .hand_in = perfect_hand_in(assignment, "Ann"), .upload_time = 1},
                 {.path = folder + "b.txt", .hand_in = {"Ann", assignment.fingerprint, {}}, .upload_time = 2}}});
    const auto deciding_path = [&] {
        while (marking.is_busy())
            marking.step();
        const app::HandInRow* row = app::deciding_row(assignment, marking.rows_of(0));
        return row == nullptr ? "" : row->path;
    };
    EXPECT_EQ(deciding_path(), folder + "b.txt");
    marking.set_choices(marking.choices_for(0));
    EXPECT_EQ(deciding_path(), folder + "a.txt");
}

} // namespace
} // namespace app_tests::practice_helpers
