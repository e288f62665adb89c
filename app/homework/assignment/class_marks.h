// The marks of a class: a row for each hand-in, and for everything that should have been one.
#pragma once

#include <optional>
#include <set>

#include "app/homework/assignment/hand_in.h"
#include "app/homework/assignment/task_mark.h"

namespace app {

// Who has handed in, according to a learning platform. Each text may be empty.
struct Account {
    std::string platform = {};
    std::string id = {}; // unique on the platform
    std::string name = {};
    std::string number = {}; // the student number
    std::string email = {};

    std::string key() const { return platform + ' ' + id; }
};

enum class HandInStatus : std::uint8_t {
    Marked,
    IllegalMove,
    Resubmitted,
    Duplicate,
    Foreign, // it is for another assignment
    Damaged,
    Archive, // the file is an archive or a document in a format that is not read
    NoAnswers,
    TaskChanged, // a task that is worth points has changed; the others are marked
    Unreadable,
    TooLarge,
    Missing,    // the gradebook lists the student, but nothing was handed in
    Superseded, // another of the student's hand-ins counts: a later file, or the one that the teacher has chosen
};
// In the order of HandInStatus. JSON and translations use them.
inline constexpr std::array<std::string_view, 13> kHandInStatusNames{
    "marked",     "illegal_move", "resubmitted", "duplicate", "foreign", "damaged",   "archive",
    "no_answers", "task_changed", "unreadable",  "too_large", "missing", "superseded"};

// Something about a hand-in that the teacher should look at. A flag costs no points.
enum class HandInFlag : std::uint8_t {
    Alike,           // another account has handed in the same name and answers
    SameName,        // another account has handed in the same name, with other answers
    OtherName,       // the typed name is not the account's
    NotListed,       // the gradebook does not list the student
    SameTasks,       // a foreign hand-in fits the tasks, so perhaps only the title was edited
    GradeKept,       // the gradebook already has another grade, which stays
    GradeReplaced,   // the same, but the teacher has asked to replace it
    LaterFile,       // the hand-in counts because it was uploaded after the student's other ones
    PlatformStatus,  // the platform calls the submission late, a draft or the like
    UnknownEncoding, // its names could not be decoded, so its author is unknown, and it is compared with no other row
};
// In the order of HandInFlag.
inline constexpr std::array<std::string_view, 10> kHandInFlagNames{
    "alike",      "same_name",      "other_name", "not_listed",      "same_tasks",
    "grade_kept", "grade_replaced", "later_file", "platform_status", "unknown_encoding"};

struct HandInRow {
    std::string file = {};  // for display
    std::string path = {};  // also has the folders above the one that the teacher has chosen
    std::size_t line = 0;   // from 1, for a response to a form
    bool is_folder = false; // the row only keeps a student with an empty folder from vanishing
    bool is_group = false;  // the platform lists several students for the file
    Account account = {};
    HandIn hand_in = {};
    HandInStatus status = HandInStatus::NoAnswers;
    std::set<HandInFlag> flags = {};
    std::string other_file = {};      // for Alike and SameName
    std::vector<TaskMark> tasks = {}; // by exercise; empty if the row has no points
    std::string earlier_grade = {};   // for GradeKept and GradeReplaced, as the gradebook writes it
    std::string platform_status = {}; // for PlatformStatus, in the platform's words
    std::uint32_t upload_time = 0;    // higher for a later upload; 0 if it is unknown
    bool is_anonymous = false;        // the platform hides the student's name from the teacher
    std::uint64_t legacy_table = 0;   // the key in Download::legacy_tables of its file, or 0
    bool may_hide_author = false;     // see FormLayout::may_hide_author()

    std::string place() const { return line == 0 ? file : file + ':' + std::to_string(line); }
    bool has_hand_in() const { return !hand_in.student.empty(); }
    // The typed name, unless there is none, it is not the account's, or the row is anonymous. It may be empty.
    const std::string& student() const;
    // Returns a key that is equal for all rows of one student; it is empty if the student is unknown.
    std::string identity() const;
    const Answer& answer_to(const Exercise& exercise) const;
    bool needs_attention() const {
        return !flags.empty() || (status != HandInStatus::Marked && status != HandInStatus::Duplicate &&
                                  status != HandInStatus::Superseded);
    }
};

// HandInRow::identity(), as a key by which rows are grouped.
std::string identity_of(const HandInRow& row);

// Adds a copy of `origin` for each hand-in in the text, or one if it has none.
Resumable<> add_rows(const HandInRow& origin, std::string_view text, std::vector<HandInRow>& rows);

// Returns whether the student's copy had the exercise as it is now. That is assumed if neither side records it.
bool had_exercise(const Assignment& assignment, const HandIn& hand_in, const Exercise& exercise);

// Marks the row's hand-in, if it has one, and replaces any earlier marks.
Resumable<> mark_row(const Assignment& assignment, HandInRow& row);

// Returns whether the typed name or number contradicts the account. That is false if there is nothing to compare.
bool has_other_name(const HandInRow& row);

// Finds duplicates and copies among marked rows, removes an account's superfluous files, and sorts by student.
Resumable<> compare_rows(std::vector<HandInRow>& rows);

// Points are counted in hundredths.
int points_of(const Exercise& exercise, const TaskMark& mark);
int max_points(const Assignment& assignment);
// Returns nullopt if the row has no points, or a task that counts has changed.
std::optional<int> total_points(const Assignment& assignment, const HandInRow& row);

// Returns the row that gives the grade, among those of one student. Returns nullptr if none has a total, or if their
// totals differ.
const HandInRow* deciding_row(const Assignment& assignment, std::span<const HandInRow* const> rows);

struct TaskSummary {
    std::array<std::size_t, kTaskOutcomeNames.size()> outcomes{}; // the number of rows with each
    WrongAnswer commonest;
    std::vector<std::size_t> commonest_rows; // empty if no answer is wrong
};
Resumable<TaskSummary> summarize_task(std::span<const HandInRow> rows, std::size_t task);

} // namespace app
