// The screen of an assignment, on which a student signs in, chooses tasks and hands in.
#pragma once

#include "app/framework/ui/page_screen.h"
#include "app/homework/student_homework.h"
#include "app/homework/ui/sign_in_form.h"
#include "app/play/commands/command_table.h"

namespace app {

// Begins to sign in with the name of a hand-in for the screen's assignment, and then takes its answers.
struct ResumeFromHandIn : ScreenAction {
    HandIn hand_in;
};

class AssignmentScreen final : public PageScreen, public HasOwnCommands {
  public:
    AssignmentScreen(const Workspace& workspace, std::shared_ptr<AssignmentWork> work)
        : PageScreen(workspace), work_(std::move(work)), last_sign_out_(work_->progress().last_sign_out()) {}

    std::string place() const override { return "practice"; }
    std::string title() const override { return catalog_text("practice.assignment"); }
    std::string spoken_text() const override;
    std::vector<Command> own_commands() const override { return {Command::SaveWebPage}; }
    // An empty address leaves the link of the assignment in the address bar, so that a reload opens it again.
    std::string address() const override { return ""; }
    bool needs_persistent_storage() const override { return !work_->student().empty(); }
    std::optional<StorageWarning> storage_warning() const override;
    void enter() override { workspace().shared.get<StudentHomework>().note_shown(work_); }
    std::optional<FileProblem> leave() override;

    const AssignmentWork& work() const { return *work_; }

  private:
    enum class Destination : std::uint8_t { File, Clipboard };
    struct Conflicts {
        std::string key; // of the work that they are about
        Answers answers;
    };
    struct HandInAnswers : ScreenAction {
        Destination destination{};
    };

    void draw_page(const PageContext& context) override;
    bool handle(const Action& action, Actions& consequences) override;
    void forget_student();
    void sign_in(const SignInStudent& student, Actions& consequences);
    void resume_from(const HandIn& hand_in, Actions& consequences);
    void sign_out(bool removes_answers, Actions& consequences);
    bool shows_form() const {
        return work_->assignment().is_homework && (work_->needs_student() || form_.is_in_progress());
    }
    bool is_saved() const { return saved_text_ == work_->hand_in_file(workspace().settings.language).text; }
    void hand_in(Destination destination, Actions& consequences);
    void note_handed_in();

    void draw_contents(const PageContext& context);
    void draw_student(const PageContext& context);
    void draw_closing_question(const PageContext& context);
    void draw_hand_in_section(const PageContext& context);

    std::shared_ptr<AssignmentWork> work_;
    std::string last_sign_out_; // of the progress, when the screen was last drawn
    SignInForm form_;
    bool is_closing_ = false; // the student is being asked whether the answers should stay on the device
    std::string saved_text_;  // the hand-in that was last saved as a file
    // The answers of an opened hand-in that differ from the stored ones, until the student chooses between them.
    Conflicts conflicts_;
    std::optional<Destination> unconfirmed_hand_in_; // the student is being asked, because tasks are still open
};

// Returns the action that opens an assignment as a student sees it. A single task that is not homework opens directly.
Action open_as_student(const Workspace& workspace, Assignment assignment);

// Returns the action that saves the students' web page, unless the teacher's copy is in an editor and not saved yet.
Action save_student_page(const Workspace& workspace, const Assignment& assignment);

} // namespace app
