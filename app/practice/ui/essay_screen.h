// The screen of the essay questions. Each has two steps: it is asked, and then its model answer is shown.
#pragma once

#include "app/framework/ui/page_screen.h"
#include "app/practice/essays.h"
#include "app/practice/practice_state.h"

namespace app {

class EssayScreen final : public PageScreen, public PlaysItem, public HasLectureSteps {
  public:
    // A lecture has no field for an answer, and stores nothing. Any other screen begins with the first question whose
    // model answer the student has not seen.
    EssayScreen(const Workspace& workspace, bool is_for_lecture);

    std::string place() const override { return "practice"; }
    std::string title() const override { return catalog_text("essay.title"); }
    std::string spoken_text() const override;
    const CourseItem* item() const override { return workspace().course.find(item_key(kEssayKind, kEssayId)); }
    bool is_finished() const override;
    std::optional<StorageWarning> storage_warning() const override { return StorageWarning{"storage.progress"}; }

    bool show_next_step(Actions& consequences) override;
    bool show_previous_step(Actions& consequences) override;
    void begin_at(const LectureStep& step) override;
    void begin_at_end() override { step_ = kLastStep; }
    LectureStep current_step() const override { return {std::to_string(step_)}; }
    float fraction_done() const override { return static_cast<float>(step_) / kLastStep; }

  private:
    static constexpr std::size_t kLastStep = 2 * kEssayIdeas.size() - 1;

    void draw_page(const PageContext& context) override;
    bool handle(const Action& action, Actions& consequences) override;

    std::string idea() const { return std::string(kEssayIdeas[step_ / 2]); }
    bool shows_model_answer() const { return step_ % 2 == 1; }
    const Work& work() const { return practice_state(workspace()).progress.find(std::string(kEssayWork)); }
    Work& edit_work() const { return practice_state(workspace()).progress.edit(std::string(kEssayWork)); }
    Answer answer() const;

    void draw_own_answer(const PageContext& context) const;
    void draw_model_answer(const PageContext& context) const;
    void draw_buttons(const PageContext& context) const;

    bool is_for_lecture_;
    std::size_t step_ = 0;
};

} // namespace app
