// Recognizes Moodle's grading worksheet by the shape of its cells, because its words differ in each language and
// release.
#pragma once

#include "app/homework/accounts.h"

namespace app {

struct MoodleWorksheet {
    std::vector<ListedStudent> students;
    // The maximum is in the next column. Neither exists unless the assignment is graded in points.
    std::optional<std::size_t> grade_column;
    bool is_anonymous = false;
    bool has_groups = false;
    // A column of groups can look like one of markers. This has the moodle_name_key() of each cell that may be either.
    std::set<std::string> possible_groups;
};

// Returns nullopt if the sheet is something else.
Resumable<std::optional<MoodleWorksheet>> read_moodle_worksheet(const Sheet& sheet);

} // namespace app
