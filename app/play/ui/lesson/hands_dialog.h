// The dialog in which a lecturer enters the show of hands for a lesson's question: once before the students discuss it
// with their neighbors, and once after. It takes the place of the lesson card, because the class votes on what the
// stage shows.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "app/framework/ui/style.h"
#include "app/play/ui/lesson/lesson_card.h"
#include "app/play/ui/shared/run_context.h"

namespace app {

struct SwitchRoundOfHands : ScreenAction {}; // Opens the second round, or returns to the first.

class HandsDialog {
  public:
    struct Plan {
        float height = 0;
        float width = 0; // of the contents
        std::string question;
        float text_size = kNormal; // of the question, relative to Style::em
        float question_height = 0;
        std::vector<std::string> choices;
        std::size_t columns = 1;
        float column_width = 0;
        float label_height = 0;
        float row_height = 0; // of a choice with its bars
    };

    // Call before each frame in which the dialog is open. The counts stay until this is another step's question.
    void count_for(const lesson::Step& step);
    void switch_round();
    bool has_second_round() const { return has_second_round_; }

    // The lesson must be asking. The question has the size and the width that it has in the `card`.
    static Plan plan(const Style& style, const RunContent& context, const CardSpace& space, const LessonCardPlan& card);
    // Fills the current ImGui window, which must have the planned size.
    void show(const Style& style, const RunContext& context, const Plan& plan, Actions& actions);
    // Returns the actions that close the dialog and go on with the choice of the class. After a tie, it has no choice.
    Actions reveal() const;

  private:
    std::size_t current_round() const { return has_second_round_ ? 1 : 0; }
    void draw_counter(const Style& style, std::size_t round, std::size_t choice);
    void draw_bar(const Style& style, std::size_t round, std::size_t choice, float right) const;
    void draw_choices(const Style& style, const Plan& plan);

    std::string question_;                  // identifies the question of the counts
    std::array<std::vector<int>, 2> hands_; // by round and choice
    bool has_second_round_ = false;
    bool has_round_changed_ = false; // since the last frame
};

} // namespace app
