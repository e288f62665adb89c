// A web page for each student, with the questions, the answers, the right answers and their reasons.
#pragma once

#include "app/homework/marking.h"
#include "app/practice/assignment_files.h"

namespace app {

// `student` is an index into Marking::Results::students. The file's name is unique in the class; for Moodle, it is one
// that "Upload multiple feedback files in a zip" accepts. The page has no flags, because they name other students.
// It copies what it needs, so `marking` may change or be destroyed before the page is done.
Resumable<ExportedText> feedback_page(const Marking& marking, std::size_t student, const Language& language);

} // namespace app
