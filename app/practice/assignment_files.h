// Assignments as files: reading them, writing them from a teacher's choices, and the files of their hand-ins and marks.
#pragma once

#include <filesystem>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "app/actions/practice_action.h"
#include "app/text/languages.h"
#include "raft/file/scenario/scenario.h"
#include "raft/practice/hand_in.h"

namespace app {

// --- Reading ---

std::filesystem::path challenges_path(const std::filesystem::path& assets);

using LoadedAssignment = std::variant<practice::Assignment, file::Problem>;

// The challenges that come with the program.
LoadedAssignment load_challenges(const std::filesystem::path& assets);

// Resolves the lesson's references to the shipped challenges.
LoadedAssignment assignment_of(const lesson::Lesson& lesson, const std::filesystem::path& assets);

// --- Writing ---

// Returns the lesson file of a homework. It must have at least one task.
std::string write_assignment(const AssignmentDraft& draft, const practice::Assignment& shipped,
                             const Language& language);

struct OfferedGoal {
    lesson::Texts text;
    std::string condition; // JSON; empty: break a property
};

// Returns the goals that a challenge may have at this moment.
std::vector<OfferedGoal> offered_goals(const sim::World& world, const Languages& languages);

// Returns the lesson file of a challenge that begins at the scenario's `until`.
std::string write_challenge(const ChallengeDraft& draft, const OfferedGoal& goal, file::Scenario start,
                            std::size_t par);

// --- Marking ---

// Reads the file, or all files in the folder and its subfolders except for hidden ones. Their names begin with the last
// part of `path`. It skips the files in `left_out`, which are the teacher's own.
std::vector<practice::Submission> read_submissions(const std::string& path, std::span<const std::string> left_out = {});

// Points from 0 to 1 for each task, and their sum. It is UTF-8 with a byte-order mark, which Excel needs.
std::string marks_csv(const practice::Assignment& assignment, std::span<const practice::MarkRow> rows,
                      const render::Catalog& catalog);
std::string marks_json(const practice::Assignment& assignment, std::span<const practice::MarkRow> rows);

// "0.5" for 50.
std::string points_text(int percent);
int total_percent(const practice::MarkRow& row);
std::string_view status_text(const practice::MarkRow& row, const render::Catalog& catalog);

} // namespace app
