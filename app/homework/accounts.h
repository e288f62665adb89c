// Finds out who has handed in a file, from its path, from a platform's metadata, or from the columns of a form.
#pragma once

#include <map>

#include "app/homework/assignment/class_marks.h"
#include "app/system/spreadsheet.h"

namespace app {

// A student in a gradebook.
struct ListedStudent {
    Account account;
    std::size_t record = 0;  // index in the sheet
    std::string status = {}; // what is unusual about the submission, such as "3 days late"
};

// Maps the path of a folder to the students who have submitted it.
using Submitters = std::map<std::string, std::vector<Account>, std::less<>>;

// Returns the start of the path, up to the file or folder that a platform has named for one submission. It is empty if
// the path alone does not show that.
std::string_view submission_path(std::string_view path);

// Returns whether this entry of an archive is a file that a student has uploaded to Moodle. Such an entry has the time
// of the upload, whereas an online text has that of the download.
bool is_moodle_upload(std::string_view entry_name);

// Folds a name, and drops the characters that Moodle removes or replaces in the name of a file.
std::string moodle_name_key(std::string_view name);

// What a column says about the author of a record.
enum class ColumnKind : std::uint8_t { Other, Name, PartOfName, Number, Email };
// Returns the kind of each column, up to the last one that is not Other. So the result is empty if the record is no
// header.
std::vector<ColumnKind> column_kinds(const Sheet::Record& header);
Account account_in_record(std::span<const ColumnKind> columns, const Sheet::Record& record);

// Gives rows the accounts and statuses that their paths name. A row of a group is repeated for each member. `listed`
// has the keys of the gradebook's accounts.
Resumable<> assign_accounts(std::vector<HandInRow>& rows, const Submitters& submitters,
                            const std::set<std::string>& listed);

} // namespace app
