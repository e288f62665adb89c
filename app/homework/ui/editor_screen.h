// The screen on which a teacher makes or changes an assignment.
#pragma once

#include "app/framework/ui/page_screen.h"
#include "app/homework/homework_files.h"
#include "app/homework/teaching.h"
#include "app/homework/ui/assignment_form.h"
#include "app/play/commands/command_table.h"

namespace app {

class EditorScreen final : public PageScreen, public HasOwnCommands {
  public:
    // `editor` belongs to the workspace's Teaching.
    EditorScreen(const Workspace& workspace, UndoableEditor& editor)
        : PageScreen(workspace), teaching_(workspace.shared.get<Teaching>()), editor_(editor) {}

    std::string place() const override { return "teach"; }
    std::string title() const override { return catalog_text("teacher.editor"); }
    std::string spoken_text() const override { return title(); }
    std::vector<Command> own_commands() const override {
        return {Command::Save, Command::SaveAs, Command::SaveWebPage};
    }
    std::optional<StorageWarning> storage_warning() const override;
    void enter() override { teaching_.make_current(editor_); }

    const AssignmentEditor& editor() const { return editor_.current(); }

  private:
    void draw_page(const PageContext& context) override;
    bool handle(const Action& action, Actions& consequences) override;
    bool change_assignment(const Action& action);
    void open_file(const OpenAssignment& open, Actions& consequences);
    Action save_teacher_copy(std::string known_path) const;
    Action save_file(AssignmentFile which) const;
    std::string file_name(std::string_view ending) const;
    void draw_buttons(const PageContext& context) const;
    void draw_status(const Style& style) const;

    Teaching& teaching_;
    UndoableEditor& editor_;
};

} // namespace app
