// What a teacher and a student are told about a mark. The window and the feedback pages show the same.
#pragma once

#include "app/framework/text/languages.h"
#include "app/homework/accounts.h"
#include "app/practice/answer_review.h"

namespace app {

// "0.5" for 50.
std::string points_text(int hundredths);
// "0.5 of 2 points".
std::string score_text(int hundredths, int max_hundredths, const render::Catalog& catalog);
std::string_view outcome_text(TaskOutcome outcome, const render::Catalog& catalog);
// "partly right · 0.5 / 1".
std::string task_result_text(const Exercise& exercise, const TaskMark& mark, const render::Catalog& catalog);
std::string wrong_answer_text(const WrongAnswer& wrong, const render::Catalog& catalog);
// "3. Who can be elected?"
std::string numbered_title(const Assignment& assignment, std::size_t task, const Language& language);

// The following texts may contain what a student has typed, so they have no markup.

// Names the row's student, or its file if the student is unknown. It adds the name of the student's account if that
// differs, as it does when the student has typed a number.
std::string row_title(const HandInRow& row);
// Empty if the row is simply marked.
std::string status_text(const HandInRow& row, const render::Catalog& catalog);
// The status and the flags, in sentences and in a few words. They are for the teacher only.
std::string note_text(const HandInRow& row, const render::Catalog& catalog);
std::string short_note_text(const HandInRow& row, const render::Catalog& catalog);

struct TaskReview {
    struct Question : AnswerReview {
        practice::Quiz quiz;
    };
    std::vector<std::string> findings;
    std::vector<Question> questions;
    std::vector<std::string> moves; // of a challenge, up to the first illegal one
};

// Requires a row with points. It runs the engine.
Resumable<TaskReview> review_task(const Assignment& assignment, const HandInRow& row, std::size_t task,
                                  const Language& language);

// As plain text, for Gradescope and for screen readers.
std::string review_text(const TaskReview& review, const render::Catalog& catalog);

} // namespace app
