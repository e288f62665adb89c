// The formats that `mark` and `worksheet` write, for the guard of their outputs.
#pragma once

#include "app/framework/text/languages.h"
#include "app/system/output_guard.h"

namespace app {

// The table may be in any of the languages, which must outlive the result. A spreadsheet may have saved it again.
OutputFormat marks_csv_format(const Languages& languages);
OutputFormat marks_json_format();
OutputFormat gradebook_format();
OutputFormat gradescope_format();
PlannedOutput planned_feedback(const std::string& path);

// The sheets and their key differ, so that the answers never take the place of what is handed out.
OutputFormat worksheets_format(bool is_answer_key);

} // namespace app
