// The page of a lecture plan: its timetable, and the buttons that start, change and share it.
#pragma once

#include "app/framework/ui/page_screen.h"
#include "app/play/commands/command_table.h"
#include "app/teach/plan_editor.h"

namespace app {

struct OpenPlan : ScreenAction { // Adds the plan to the lecturer's own, and shows it.
    LecturePlan plan;
    bool is_editing = false;
};
struct StartLecture : ScreenAction { // Follows the action that shows the plan.
    LecturePosition position;
};

class PlanScreen final : public PageScreen, public HasOwnCommands {
  public:
    // The plan must exist.
    PlanScreen(const Workspace& workspace, const std::string& id, bool is_editing = false)
        : PageScreen(workspace), editor_(std::make_shared<PlanEditor>(workspace, id)), is_editing_(is_editing) {}

    std::string place() const override { return "teach"; }
    std::string spoken_text() const override { return heading(); }
    ShareLink link() const override;
    std::string address() const override;
    void enter() override;
    bool is_obsolete() const override { return editor_->is_deleted(); }
    bool needs_persistent_storage() const override { return is_editing_; }
    std::optional<StorageWarning> storage_warning() const override;
    std::vector<Command> own_commands() const override;

    const LecturePlan& plan() const { return editor_->plan(); }

  private:
    void draw_page(const PageContext& context) override;
    bool handle(const Action& action, Actions& consequences) override;
    std::string heading() const;
    void draw_changed_versions(const PageContext& context) const;
    void draw_problems(const Style& style);
    void draw_timetable(const PageContext& context);
    void draw_form(const PageContext& context);
    void draw_item_fields(const PageContext& context, std::size_t index) const;
    void draw_item_buttons(const PageContext& context, std::size_t index) const;

    std::shared_ptr<PlanEditor> editor_;
    bool is_editing_;
    std::vector<std::string> changed_versions_; // of the plan as it was when the screen was entered; see PlanLibrary
    // Finding the problems opens each item, so they are kept for as long as the plan and the language stay the same.
    LecturePlan checked_plan_;
    std::string checked_language_;
    std::vector<std::string> problems_;
};

} // namespace app
