// The base of the screens that show one task of an assignment, and the actions of tasks.
#pragma once

#include "app/framework/ui/page_screen.h"
#include "app/practice/practice_state.h"

namespace app {

struct GiveAnswer : ScreenAction {
    std::string text;        // a word of Answer, or a prediction
    bool with_reply = false; // after delivering a request, deliver its reply too
};
struct RestartTask : ScreenAction {};
struct ContinueTask : ScreenAction {}; // Goes on to the next question or task.

// Offers to save the hand-in of homework. Other tasks have no file for their answers.
StorageWarning storage_warning_of(const AssignmentWork& work, const Workspace& workspace);

class TaskScreen : public PageScreen, public PlaysItem {
  public:
    // `task` is an index into the assignment's exercises.
    TaskScreen(const Workspace& workspace, std::shared_ptr<AssignmentWork> work, std::size_t task)
        : PageScreen(workspace), work_(std::move(work)), task_(task), key_(work_->key()) {}

    std::string place() const override { return "practice"; }
    std::string title() const override;
    // An empty address leaves the link of an assignment in the address bar, so that a reload opens it again.
    std::string address() const override { return work_->is_shipped() ? Screen::address() : ""; }
    const CourseItem* item() const override;
    // Back must not show the answers of a student who has signed out.
    bool is_obsolete() const override { return work_->key() != key_ || work_->needs_student(); }
    std::optional<StorageWarning> storage_warning() const override { return storage_warning_of(*work_, workspace()); }

    const Assignment& assignment() const { return work_->assignment(); }
    const Exercise& exercise() const { return assignment().exercises[task_]; }

  protected:
    AssignmentWork& work() const { return *work_; }
    std::size_t task() const { return task_; }
    // Returns the action that leads to the next item of the course, to the next task, or back to the assignment.
    Action action_after_task() const;
    // Names the section of the paper that the task is about, if there is one.
    void draw_paper_section(const Style& style) const;

  private:
    std::shared_ptr<AssignmentWork> work_;
    std::size_t task_;
    std::string key_; // of the work, when the task was opened
};

// Returns a ChallengeScreen or a QuestionScreen.
std::shared_ptr<Screen> make_task_screen(const Workspace& workspace, const std::shared_ptr<AssignmentWork>& work,
                                         std::size_t task);

} // namespace app
