// The screen on which a lecture puts a series of questions to the class. Each question has two steps: it is asked, and
// then its answer is shown. No score is kept.
#pragma once

#include "app/practice/ui/question_view.h"

namespace app {

class LectureQuestionScreen final : public PageScreen, public PlaysItem, public HasLectureSteps {
  public:
    // The exercise gives the title and the introduction. There must be at least one question.
    LectureQuestionScreen(const Workspace& workspace, const CourseItem& item, Exercise exercise,
                          std::vector<practice::Quiz> quizzes);

    std::string place() const override { return "teach"; }
    std::string title() const override { return workspace().course.title(item_, workspace().language()); }
    std::string spoken_text() const override { return view_.spoken_text(player_, workspace().language()); }
    const CourseItem* item() const override { return &item_; }
    bool is_finished() const override { return step() == last_step(); }
    bool show_next_step(Actions& consequences) override;
    bool show_previous_step(Actions& consequences) override;
    void begin_at(const LectureStep& step) override;
    void begin_at_end() override { show(last_step()); }
    LectureStep current_step() const override { return {std::to_string(step())}; }
    float fraction_done() const override { return static_cast<float>(step()) / static_cast<float>(last_step()); }

  private:
    void draw_page(const PageContext& context) override;
    bool handle(const Action& action, Actions& consequences) override;
    std::size_t step() const { return 2 * (player_.number() - 1) + (player_.is_final() ? 1 : 0); }
    std::size_t last_step() const { return 2 * quizzes_.size() - 1; }
    void show(std::size_t step);

    const CourseItem& item_;
    Exercise exercise_;
    std::vector<practice::Quiz> quizzes_;
    QuizPlayer player_;
    QuestionView view_;
};

} // namespace app
