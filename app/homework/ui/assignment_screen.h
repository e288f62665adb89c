// The screen of an assignment, on which a student signs in, chooses tasks and hands in.
#pragma once

#include "app/framework/ui/page_screen.h"
#include "app/homework/student_homework.h"
#include "app/play/commands/command_table.h"

namespace app {

// Signs in with the name of a hand-in for the screen's assignment, and takes its answers.
struct ResumeFromHandIn : ScreenAction {
    practice::HandIn hand_in;
};

class AssignmentScreen final : public PageScreen, public HasOwnCommands {
  public:
    AssignmentScreen(const Workspace& workspace, std::shared_ptr<AssignmentWork> work)
        : PageScreen(workspace), work_(std::move(work)) {}

    std::string place() const override { return "practice"; }
    std::string title() const override { return catalog_text("practice.assignment"); }
    std::string spoken_text() const override { return catalog_text("practice.title"); }
    std::vector<Command> own_commands() const override { return {Command::SaveWebPage}; }
    // An empty address leaves the link of the assignment in the address bar, so that a reload opens it again.
    std::string address() const override { return ""; }
    bool needs_persistent_storage() const override { return !work_->student().empty(); }
    std::optional<StorageWarning> storage_warning() const override;
    void enter() override { workspace().shared.get<StudentHomework>().note_shown(work_); }

    const AssignmentWork& work() const { return *work_; }

  private:
    enum class Destination : std::uint8_t { File, Clipboard };
    struct HandInAnswers : ScreenAction {
        Destination destination{};
    };

    void draw_page(const PageContext& context) override;
    bool handle(const Action& action, Actions& consequences) override;
    void sign_in(const std::string& name);
    void hand_in(Destination destination, Actions& consequences);
    void note_handed_in();

    void draw_contents(const PageContext& context);
    void draw_sign_in_form(const PageContext& context);
    void draw_student(const PageContext& context) const;
    void draw_hand_in_section(const PageContext& context);

    std::shared_ptr<AssignmentWork> work_;
    std::string typed_name_; // before the student signs in
    // The answers of an opened hand-in that differ from the stored ones, until the student chooses between them.
    practice::HandIn conflicts_;
    std::optional<Destination> unconfirmed_hand_in_; // the student is being asked, because tasks are still open
};

// Returns the action that opens an assignment as a student sees it. A single task that is not homework opens directly.
Action open_as_student(const Workspace& workspace, practice::Assignment assignment);

// Returns the action that saves the students' web page, unless the teacher's copy is in an editor and not saved yet.
Action save_student_page(const Workspace& workspace, const practice::Assignment& assignment);

} // namespace app
