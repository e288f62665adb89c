// The screen that asks one random question of a kind after the other.
#pragma once

#include "app/practice/case_scores.h"
#include "app/practice/ui/question_view.h"

namespace app {

class RandomQuestionScreen final : public PageScreen {
  public:
    RandomQuestionScreen(const Workspace& workspace, lesson::QuestionKind kind);

    std::string place() const override { return "practice"; }
    std::string title() const override;
    std::string spoken_text() const override { return spoken_question(player_, workspace().language()); }
    const CourseItem* item() const override;
    std::optional<StorageWarning> storage_warning() const override { return StorageWarning{"storage.progress"}; }
    bool is_finished() const override { return score().is_complete(); }

    const QuizPlayer& player() const { return player_; }
    KindScore score() const;

  private:
    void draw_page(const PageContext& context) override;
    bool handle(const Action& action, Actions& consequences) override;
    void answer(const std::string& choice);
    void draw_score(const Style& style) const;
    void draw_buttons(const PageContext& context);

    lesson::QuestionKind kind_;
    practice::Exercise exercise_;
    QuizPlayer player_;
    QuestionView view_;
    // If set, Next gives another question even though all cases are solved. That is so if they were solved before the
    // screen opened, or if the student has asked for one more.
    bool wants_more_questions_;
};

} // namespace app
