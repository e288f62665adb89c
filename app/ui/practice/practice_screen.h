// The practice screen, which takes the place of the run in the window.
#pragma once

#include "app/ui/practice/practice_widgets.h"

namespace app {

// Fills the current ImGui window.
void practice_screen(const PracticeContext& context);

// Its pages, each in a file of that name or in teacher_pages.cpp.
void challenge_page(const PracticeContext& context, const ChallengePlayer& player);
void quiz_page(const PracticeContext& context, const QuizPlayer& player);
void logs_page(const PracticeContext& context);
void new_assignment_page(const PracticeContext& context);
void new_challenge_page(const PracticeContext& context);
void marks_page(const PracticeContext& context);

// Calls `row` for each task, in a column for each chapter as far as they fit.
void chapter_columns(const PracticeContext& context, const practice::Assignment& assignment,
                     const std::function<void(std::size_t)>& row);

} // namespace app
