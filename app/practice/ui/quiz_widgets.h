// The parts of a generated question that its page, the exam and the reviews share.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/framework/workspace.h"
#include "app/practice/answer_review.h"
#include "render/logs/term_table.h"

namespace app {

// "Question 3 of 20" and "2 of 3 right".
std::string question_number_text(std::size_t number, std::size_t count, const render::Catalog& catalog);
std::string right_answers_text(std::size_t right, std::size_t count, const render::Catalog& catalog);

// Fills the picture of draw_panes(). If the panes are stacked, it has only the logs, and the panel must show the facts
// and the legend, because their height varies.
void draw_quiz_picture(const Style& style, const practice::Quiz& quiz, const render::TermTable& table);
// Returns Panes::picture_height.
float quiz_picture_height(const Style& style, const practice::Quiz& quiz, const render::TermTable& table);
// For a question about a message, draws the state of the receiver and the fields of the message. Other questions have
// no such facts.
void draw_quiz_facts(const Style& style, const practice::Quiz& quiz);

struct QuizChoices {
    std::string chosen;                    // empty if there is no answer
    bool is_final = false;                 // the buttons show which answer is right, and accept no other
    std::optional<std::size_t> digit = {}; // the digit that the user has just typed
};
// Draws a button for each choice. Returns the new answer if the user has changed it.
std::optional<std::string> quiz_choices(const Style& style, const practice::Quiz& quiz, const QuizChoices& state);

// For a review: the logs, the facts and the question, one below the other.
void draw_asked_quiz(const Style& style, const practice::Quiz& quiz);
void draw_answer_review(const Style& style, const AnswerReview& review);

// Draws a row that opens the lesson about the idea, if the course has one.
void lesson_row(const Style& style, const Workspace& workspace, const std::string& id, std::string_view idea,
                Actions& actions);

render::Color outcome_color(const render::Theme& theme, TaskOutcome outcome);

} // namespace app
