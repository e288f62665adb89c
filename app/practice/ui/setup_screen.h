// The screen of typed logs: their table and text, and beside them the answers.
#pragma once

#include "app/framework/ui/page_screen.h"
#include "app/practice/setup_editor.h"

namespace app {

struct OpenSetup : ScreenAction {}; // Opens a new SetupScreen.
struct EditLogs : ScreenAction {
    std::string text;
};
struct WatchLogsRun : ScreenAction {
    LogsRun run{};
};

class SetupScreen final : public PageScreen {
  public:
    explicit SetupScreen(const Workspace& workspace);

    std::string place() const override { return "practice"; }
    std::string title() const override { return catalog_text("exam.title"); }
    std::string spoken_text() const override;
    void tick(const Style& /*style*/, double seconds) override { editor_.tick(seconds); }
    double seconds_until_change() const override { return editor_.is_pending() ? 0 : Screen::seconds_until_change(); }

    const SetupEditor& editor() const { return editor_; }

  private:
    void draw_page(const PageContext& context) override;
    bool handle(const Action& action, Actions& consequences) override;
    lesson::CompiledLesson lesson_of_run(LogsRun run) const;
    file::Scenario cluster_with_logs() const;

    SetupEditor editor_;
    bool hides_answers_ = false;
};

} // namespace app
