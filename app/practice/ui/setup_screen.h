// The screen on which the user sets up a situation from a slide or an exam, asks about its logs, and starts it.
#pragma once

#include "app/play/commands/command_table.h"
#include "app/practice/setup_draft.h"
#include "app/practice/ui/setup_view.h"

namespace app {

class SetupScreen final : public PageScreen, public Animated, public HasOwnCommands {
  public:
    SetupScreen(const Workspace& workspace, SetupEditor editor);

    std::string place() const override { return "practice"; }
    std::string title() const override { return catalog_text("exam.title"); }
    sim::NodeNames node_names() const override { return editor_.setup().scenario.config.names; }
    std::string spoken_text() const override;
    void tick(const Style& /*style*/, double seconds) override { editor_.tick(seconds); }
    double seconds_until_change() const override { return editor_.is_pending() ? 0 : kNoChange; }
    std::vector<Command> own_commands() const override { return {Command::Redo}; }

    const SetupEditor& editor() const { return editor_; }

  private:
    void draw_page(const PageContext& context) override;
    bool handle(const Action& action, Actions& consequences) override;
    void keep_for_undo();
    // Shows the last version in `from`, and adds the present one to `to`.
    void restore(std::deque<SetupDraft::Version>& from, std::deque<SetupDraft::Version>& to);
    void store_draft() const;
    lesson::CompiledLesson lesson_of_run(LogsRun which) const;
    void draw_ring(const Style& style, float height);

    SetupEditor editor_;
    SetupView view_;
    // All that is typed during one visit to a field is undone together.
    ImGuiID active_field_ = 0;
    bool has_edited_field_ = false;
    render::LayoutCache layout_;
};

} // namespace app
