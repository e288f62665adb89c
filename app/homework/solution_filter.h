// Leaves out of the students' copy what homework never shows, because anybody can read the source of a file or a page.
#pragma once

#include "app/homework/assignment/assignment.h"
#include "raft/file/text/json_writer.h"

namespace app {

// The result gives students the same variants and hand-ins as the assignment itself.
file::Json source_for_students(const Assignment& assignment);

// `translation` must be the text of a valid translation of the assignment.
std::string translation_for_students(const Assignment& assignment, std::string_view translation);

} // namespace app
