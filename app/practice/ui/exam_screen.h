// The practice exam: its introduction, a page for each question, the page on which it is finished, and its result.
#pragma once

#include "app/framework/ui/page_screen.h"
#include "app/framework/ui/screen.h"
#include "app/practice/exam.h"
#include "app/practice/practice.h"
#include "render/stage_scene.h"

namespace app {

class ExamScreen final : public Screen {
  public:
    ExamScreen(const Workspace& workspace, ExamSource source) : Screen(workspace), source_(std::move(source)) {}

    std::string place() const override { return "practice"; }
    std::string title() const override {
        return std::string(workspace().language().catalog.get("practice_exam.title"));
    }
    std::string spoken_text() const override;
    ShareLink link() const override;
    const CourseItem* item() const override { return workspace().course.exam(); }
    bool is_finished() const override { return !questions_.empty() && current_try().is_finished; }
    void enter() override { follow_try(); }
    ScreenLayout draw(const Style& style, const WindowContext& context, Actions& actions) override;
    bool apply(const Action& action, Actions& consequences) override;

    // Empty before the first try.
    const std::vector<ExamQuestion>& questions() const { return questions_; }
    // Returns nullptr unless the page of a question is shown.
    const ExamQuestion* shown_question() const;

  private:
    const ExamTry& current_try() const { return workspace().shared.get<Practice>().exam_try(); }
    bool is_answered(const ExamQuestion& question) const;
    std::size_t answered_count() const;
    std::string answered_text(const render::Catalog& catalog) const;
    std::string total_text(const render::Catalog& catalog) const;
    void save(ExamTry changed, Actions& consequences);
    void follow_try();

    void draw_introduction(const Style& style, Actions& actions);
    void draw_question(const Style& style, const ExamQuestion& question, Actions& actions);
    void draw_quiz_panel(const Style& style, const practice::Quiz& quiz, Actions& actions);
    void draw_situation_picture(const Style& style, const ExamSituation& situation);
    void draw_situation_panel(const Style& style, const ExamSituation& situation, Actions& actions);
    void draw_overview(const Style& style, Actions& actions);
    void draw_result(const Style& style, Actions& actions);
    void draw_scores(const Style& style, Actions& actions) const;
    void draw_review(const Style& style, std::size_t index, Actions& actions);

    ExamSource source_;
    std::uint32_t try_number_ = 0; // that the questions belong to
    std::vector<ExamQuestion> questions_;
    std::vector<ExamReview> reviews_; // one for each question, once the try is finished
    std::size_t page_ = 0;            // the index of a question; the overview follows the last one
    bool shows_right_answers_ = false;
    bool offers_new_try_ = false; // the introduction is shown in place of the result
    PageKeys keys_;
    render::LayoutCache node_positions_;
};

} // namespace app
