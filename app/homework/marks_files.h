// The marks of a class as files. Each function requires that marking is done.
#pragma once

#include "app/framework/text/languages.h"
#include "app/homework/marking.h"

namespace app {

// With a decimal comma, semicolons separate the cells.
Resumable<std::string> marks_csv(const Marking& marking, const render::Catalog& catalog, bool has_decimal_comma);
std::string marks_json(const Marking& marking);

// Returns whether the gradebook or any hand-in comes from Moodle.
bool is_from_moodle(const Marking& marking);
// The catalog keys of what a teacher must do for Moodle to accept the grades and the feedback, in order.
inline constexpr std::array kMoodleUploadSteps{"marks.moodle_enable", "marks.moodle_grades", "marks.moodle_feedback"};

// Returns results.json for Gradescope's autograder. All rows must be those of one submission.
std::string gradescope_results(const Marking& marking, const Language& language);

} // namespace app
