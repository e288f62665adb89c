// Marking tells students apart, and shows nobody the work or the name of somebody else.
#include <gmock/gmock.h>

#include "app/homework/feedback.h"
#include "tests/app/homework/homework_helpers.h"
#include "tests/app/homework/sample_class.h"

namespace app_tests::practice_helpers {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

// `files` maps the path of each file to its hand-in.
app::Marking marks_of(const std::map<std::string, practice::HandIn>& files) {
    app::Download download;
    for (const auto& [path, hand_in] : files)
        practice::add_rows({.file = path, .path = path}, practice::write_hand_in(hand_in), download.rows);
    app::Marking marking;
    marking.set_assignment(assignment_in(teacher_copy()));
    marking.add(std::move(download));
    while (marking.is_busy())
        marking.step();
    return marking;
}

TEST(Marking, another_apostrophe_is_not_another_name_but_keeps_its_variant) {
    const practice::Assignment assignment = assignment_in(teacher_copy());
    const practice::HandIn hand_in = perfect_hand_in(assignment, "Bob O’Neil");
    ASSERT_NE(hand_in.answers, perfect_hand_in(assignment, "Bob O'Neil").answers);
    const app::Marking marking = marks_of({{"Bob O'Neil_101_assignsubmission_file/a.txt", hand_in}});
    EXPECT_THAT(marking.rows().at(0).flags, IsEmpty());
    EXPECT_EQ(total_points(assignment, marking.rows().at(0)), practice::max_points(assignment));
}

} // namespace
} // namespace app_tests::practice_helpers
