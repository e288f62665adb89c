// Marks one answer, and says how it is wrong.
#pragma once

#include <tuple>
#include <vector>

#include "app/homework/assignment/assignment.h"

namespace app {

enum class TaskOutcome : std::uint8_t {
    Right,
    Partial,
    Wrong,
    Illegal, // a move is not allowed
    Unanswered,
    Changed, // the student's copy had another task, or lacked this one
};
// In the order of TaskOutcome. JSON and translations use them.
inline constexpr std::array<std::string_view, 6> kTaskOutcomeNames{"right",   "partial",    "wrong",
                                                                   "illegal", "unanswered", "changed"};

// A wrong answer relative to the right one, so that students with different variants can be compared.
struct WrongAnswer {
    enum class Kind : std::uint8_t { Yes, No, TooHigh, TooLow, ExtraNode, MissingNode, Unsolved, Line, Suspect };
    Kind kind{};
    int value = 0;            // TooHigh, TooLow: by how much; Line: its number; Suspect: the raft::Mistake
    std::size_t question = 0; // from 1, if the task has several

    friend bool operator<(const WrongAnswer& a, const WrongAnswer& b) {
        return std::tie(a.kind, a.value, a.question) < std::tie(b.kind, b.value, b.question);
    }
};

struct TaskMark {
    TaskOutcome outcome = TaskOutcome::Unanswered;
    double score = 0;           // from 0 to 1
    std::size_t move_count = 0; // of a challenge
    std::vector<WrongAnswer> wrong = {};
};

// Replays the answer, or derives the student's questions again. The outcome is never Changed.
Resumable<TaskMark> mark_task(const Assignment& assignment, const Exercise& exercise, std::string_view student,
                              const Answer& answer);

// Returns whether the question offers this answer. A hand-in may contain any text.
bool is_offered(const practice::Quiz& quiz, const std::string& given);

} // namespace app
