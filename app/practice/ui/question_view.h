// Shows one question: the logs and perhaps a message, and beside them the choices. The screens of a task's questions
// and of a lecture add their own parts to it.
#pragma once

#include <functional>

#include "app/framework/ui/page_screen.h"
#include "app/practice/quiz_player.h"

namespace app {

struct WatchAnswer : ScreenAction {}; // Plays the run that shows the answer.

class QuestionView {
  public:
    struct Parts {
        std::function<void()> progress; // above the question
        std::function<void()> ending;   // at the end of the panel
        std::function<void()> buttons;
    };
    void draw(const PageContext& context, const Exercise& exercise, const QuizPlayer& player, const Parts& parts);

    // A set of nodes becomes an answer only when the student presses Check. If the question waits for that, this draws
    // the button and returns true.
    bool draw_check_button(const PageContext& context, const QuizPlayer& player) const;

    // For screen readers: the question or, once it is answered, the verdict and its reason.
    std::string spoken_text(const QuizPlayer& player, const Language& language) const;

  private:
    void draw_panel(const PageContext& context, const Exercise& exercise, const QuizPlayer& player, const Parts& parts);
    void draw_choices(const PageContext& context, const QuizPlayer& player);

    std::string chosen_nodes_; // the letters of the nodes chosen so far, until the student presses Check
};

} // namespace app
