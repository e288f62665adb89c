// The page on which a lecturer adds items of the course, runs and lessons of their own, and breaks to a plan.
#pragma once

#include "app/framework/ui/page_screen.h"
#include "app/teach/plan_editor.h"

namespace app {

inline constexpr float kPlanWidth = 54; // em; of the pages of a plan

class ItemChooserScreen final : public PageScreen, public RequestsRun {
  public:
    ItemChooserScreen(const Workspace& workspace, std::shared_ptr<PlanEditor> editor)
        : PageScreen(workspace), editor_(std::move(editor)) {}

    std::string place() const override { return "teach"; }
    std::string spoken_text() const override { return catalog_text("lecture.choose"); }
    std::string address() const override { return "topic=" + editor_->id(); }
    std::string_view run_request() const override { return "lecture.add_run"; }
    void enter() override { editor_->reload(); }
    bool is_obsolete() const override { return editor_->is_deleted(); }

  private:
    void draw_page(const PageContext& context) override;
    bool handle(const Action& action, Actions& consequences) override;
    Actions append(PlanItem item);
    void draw_course(const PageContext& context) const;

    std::shared_ptr<PlanEditor> editor_;
    std::string search_;
};

} // namespace app
