// The practice exam: its introduction, a page for each question, the page on which it is finished, and its result.
#pragma once

#include "app/framework/ui/page_screen.h"
#include "app/practice/exam.h"
#include "app/practice/practice_state.h"
#include "render/stage/stage_scene.h"

namespace app {

class ExamScreen final : public PageScreen, public PlaysItem {
  public:
    ExamScreen(const Workspace& workspace, ExamSource source) : PageScreen(workspace), source_(std::move(source)) {}

    std::string place() const override { return "practice"; }
    std::string title() const override { return catalog_text("practice_exam.title"); }
    std::string spoken_text() const override;
    const CourseItem* item() const override { return workspace().course.exam(); }
    // Only a passed exam counts as done.
    bool is_finished() const override { return has_result() && result_.is_passed(); }
    void enter() override { follow_try(); }
    std::optional<StorageWarning> storage_warning() const override { return StorageWarning{"storage.progress"}; }

    // Empty before the first try.
    const std::vector<ExamQuestion>& questions() const { return questions_; }
    // Returns nullptr unless the page of a question is shown.
    const ExamQuestion* shown_question() const;

  private:
    void draw_page(const PageContext& context) override;
    bool handle(const Action& action, Actions& consequences) override;

    const ExamTry& current_try() const { return practice_state(workspace()).progress.exam(); }
    bool has_result() const { return !questions_.empty() && current_try().is_finished; }
    bool is_answered(const ExamQuestion& question) const;
    std::size_t first_open_page() const;
    std::size_t answered_count() const;
    std::string answered_text(const render::Catalog& catalog) const;
    std::string missing_answers_text(const render::Catalog& catalog) const;
    std::string total_text(const render::Catalog& catalog) const;
    std::vector<std::string> asked_ideas() const;
    std::vector<std::string> advice(const render::Catalog& catalog) const;
    void save(ExamTry changed);
    void finish_try();
    void begin_revision() const;
    void follow_try();

    void draw_introduction(const PageContext& context);
    void draw_question(const PageContext& context, const ExamQuestion& question);
    void draw_quiz_panel(const PageContext& context, const practice::Quiz& quiz);
    void draw_situation_picture(const Style& style, const ExamSituation& situation);
    void draw_situation_panel(const PageContext& context, const ExamSituation& situation);
    void draw_question_grid(const PageContext& context) const;
    void draw_finish_buttons(const PageContext& context);
    void draw_overview(const PageContext& context);
    void draw_result(const PageContext& context);
    void draw_scores(const PageContext& context) const;
    void draw_review(const PageContext& context, std::size_t index);

    ExamSource source_;
    std::uint32_t try_number_ = 0; // the try that `questions_` belongs to
    std::vector<ExamQuestion> questions_;
    std::vector<ExamReview> reviews_; // one for each question, once the try is finished
    ExamResult result_;               // likewise
    std::size_t page_ = 0;            // the index of a question; the overview follows the last one
    bool shows_right_answers_ = false;
    bool asks_to_finish_ = false; // Finish was pressed while answers are missing
    bool offers_new_try_ = false; // the introduction is shown in place of the result
    render::LayoutCache node_positions_;
};

} // namespace app
