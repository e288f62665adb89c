// Marking tells students apart, and shows nobody the work or the name of somebody else.
#include <gmock/gmock.h>

#include "app/homework/feedback.h"
#include "app/homework/marks_files.h"
#include "tests/app/homework/homework_helpers.h"
#include "tests/app/homework/sample_class.h"

namespace app_tests::practice_helpers {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::Pair;
using testing::StartsWith;

// `files` maps the path of each file to its hand-in.
std::unique_ptr<app::Marking> marks_of(const std::map<std::string, app::HandIn>& files) {
    app::Download download;
    for (const auto& [path, hand_in] : files)
        app::add_rows({.file = path, .path = path}, app::write_hand_in(hand_in), download.rows).finish();
    auto marking = std::make_unique<app::Marking>();
    marking->set_assignment(assignment_in(teacher_copy()));
    marking->add(std::move(download));
    while (marking->is_busy())
        marking->step();
    return marking;
}

TEST(Marking, another_apostrophe_is_not_another_name_but_keeps_its_variant) {
    const app::Assignment assignment = assignment_in(teacher_copy());
    const app::HandIn hand_in = perfect_hand_in(assignment, "Bob O’Neil");
    ASSERT_NE(hand_in.answers, perfect_hand_in(assignment, "Bob O'Neil").answers);
    const auto marking = marks_of({{"Bob O'Neil_101_assignsubmission_file/a.txt", hand_in}});
    EXPECT_THAT(marking->rows().at(0).flags, IsEmpty());
    EXPECT_EQ(total_points(assignment, marking->rows().at(0)), app::max_points(assignment));
}

std::map<std::string, std::string> feedback_of(const app::Marking& marking) {
    std::map<std::string, std::string> pages;
    for (std::size_t student = 0; student < marking.results().students.size(); ++student) {
        app::ExportedText page = app::feedback_page(marking, student, languages().get("en")).finish();
        pages[page.file_name] = std::move(page.text);
    }
    return pages;
}

TEST(Marking, namesakes_get_a_feedback_page_each_unless_an_account_links_their_hand_ins) {
    const app::Assignment assignment = assignment_in(teacher_copy());
    const app::HandIn perfect = perfect_hand_in(assignment, "Li Wei");
    const app::HandIn empty{"Li Wei", assignment.fingerprint, {}};
    const auto has_all_points = HasSubstr("Points: 13 of 13");
    const auto has_no_points = HasSubstr("Points: 0 of 13");
    EXPECT_THAT(feedback_of(*marks_of({{"101.txt", perfect}, {"202.txt", empty}, {"303.txt", perfect}})),
                ElementsAre(Pair(StartsWith("Li-Wei-101-"), AllOf(has_all_points, Not(has_no_points))),
                            Pair(StartsWith("Li-Wei-202-"), AllOf(has_no_points, Not(has_all_points))),
                            Pair(StartsWith("Li-Wei-303-"), AllOf(has_all_points, Not(has_no_points)))));
    EXPECT_THAT(feedback_of(*marks_of({{"Li Wei_101_assignsubmission_file/a.txt", perfect},
                                       {"Li Wei_101_assignsubmission_file/b.txt", empty}})),
                ElementsAre(Pair(StartsWith("Li-Wei_101_"), AllOf(has_all_points, has_no_points))));
}

TEST(Marking, the_name_of_a_file_does_not_reveal_an_anonymous_student) {
    const app::HandIn hand_in = perfect_hand_in(assignment_in(teacher_copy()), "Li Wei");
    const auto marking = marks_of({{"Participant_101_assignsubmission_file/Week-1-Li-Wei.txt", hand_in},
                                   {"Participant_102_assignsubmission_file/Week-1-Li-Wei.txt", hand_in}});
    EXPECT_THAT(app::marks_csv(*marking, languages().get("en").catalog, /*has_decimal_comma=*/false).finish(),
                AllOf(HasSubstr("the same name and answers: 102-1"), Not(HasSubstr("Wei"))));
}

TEST(Marking, takes_a_hand_in_after_the_teacher_has_tried_the_homework_and_restarted) {
    const app::Assignment assignment = assignment_in(teacher_copy());
    // With the students' copy, the program cannot tell the teacher from a student who has that name.
    for (const bool uses_students_copy : {false, true}) {
        const TempFolder folder;
        {
            Interface ui({.folder = folder.path()});
            if (uses_students_copy) {
                open_as_file(ui, "students.json", app::student_copy(assignment));
            } else {
                ui.apply(app::OpenFile{teacher_copy()});
                ui.click("teacher.try");
            }
            sign_in(ui, uses_students_copy ? "Teacher" : "Ann");
            ui.choose({"task_possible", "choice_yes"});
        }
        Interface ui({.folder = folder.path(), .page = "place=learn"});
        EXPECT_EQ(ui.exists("continue_homework0"), uses_students_copy);
        ui.apply(app::OpenLink{"#challenge=elect-a-leader"}); // a task, but not of this homework
        open_as_file(ui, "a.txt", app::write_hand_in(perfect_hand_in(assignment, "Ann")));
        ASSERT_TRUE(is_on<app::MarksScreen>(ui));
        ui.apply(app::OpenFile{teacher_copy()});
        EXPECT_THAT(totals_of(ui), ElementsAre(app::max_points(assignment)));
    }
}

} // namespace
} // namespace app_tests::practice_helpers
