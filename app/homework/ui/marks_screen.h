// The screen on which a teacher marks a class: what is needed for that, the results, and the files to save.
#pragma once

#include "app/homework/homework_files.h"
#include "app/homework/teaching.h"
#include "app/homework/ui/marks_tables.h"

namespace app {

// These stay on the screen while the marks are compared again, or the control that was just used would vanish.
struct MarksCounts {
    bool has_rows = false;
    bool is_anonymous = false;
    std::size_t hand_ins = 0;
    std::size_t graded = 0;
    std::size_t undecided = 0;
    std::size_t differing = 0;
};

class MarksScreen final : public PageScreen, public Animated {
  public:
    // `job` belongs to the workspace's Teaching.
    MarksScreen(const Workspace& workspace, MarkingJob& job)
        : PageScreen(workspace), teaching_(workspace.shared.get<Teaching>()), job_(job) {}

    std::string place() const override { return "teach"; }
    std::string title() const override { return catalog_text("teacher.mark"); }
    std::string spoken_text() const override;
    void enter() override;
    void tick(const Style& /*style*/, double /*seconds*/) override { job_.tick(); }
    bool is_working() const override { return job_.is_busy(); }

    const Marking& marking() const { return job_.marking(); }

  private:
    void draw_page(const PageContext& context) override;
    bool handle(const Action& action, Actions& consequences) override;
    bool take_files(const Action& action, Actions& consequences);
    bool take_paths(const std::vector<std::string>& paths, Actions& consequences);
    void take_assignment(const Assignment& opened, Actions& consequences);
    OfferTextFile offer(MarksFile file);

    void draw_assignment_input(const PageContext& context) const;
    void draw_buttons(const PageContext& context) const;

    Teaching& teaching_;
    MarkingJob& job_;
    MarksTablesState tables_;
    MarksCounts counts_;
    bool has_offered_moodle_file_ = false; // whether the file that was offered last is for Moodle
    bool shows_moodle_steps_ = false;
};

} // namespace app
