// The questions of an assignment as a web page for printing.
#pragma once

#include "app/framework/text/languages.h"
#include "app/homework/assignment/assignment.h"
#include "app/practice/assignment_files.h"

namespace app {

inline constexpr int kMaxWorksheets = 500;

// Returns whether the assignment has a task that can be answered on paper. A challenge cannot.
bool has_paper_questions(const Assignment& assignment);

// Returns the students' sheets, or the answer key. The pages fit both A4 and Letter. Each variant has an even number of
// them, so it begins on a front side. The answer key begins with a table of all answers, followed by the questions with
// their reasons.
Resumable<ExportedText> write_worksheets(Assignment assignment, int variants, bool is_answer_key,
                                         const Language& language);

} // namespace app
