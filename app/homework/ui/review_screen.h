// The screen of one student's work on one task: the question, both answers and the reason, or the student's run.
#pragma once

#include "app/homework/marking_job.h"
#include "app/homework/review.h"
#include "app/homework/ui/marks_tables.h"
#include "app/practice/challenge_playback.h"

namespace app {

class ReviewScreen final : public PageScreen, public Animated {
  public:
    // `job` belongs to the workspace's Teaching, and must have the row.
    ReviewScreen(const Workspace& workspace, MarkingJob& job, const ReviewWork& position)
        : PageScreen(workspace), job_(job), row_(position.row), task_(position.task), student_(row().identity()) {}

    std::string place() const override { return "teach"; }
    std::string title() const override { return catalog_text("review.title"); }
    std::string spoken_text() const override;
    bool is_obsolete() const override;
    void enter() override;
    void tick(const Style& style, double seconds) override;
    double seconds_until_change() const override { return playback_.is_moving() ? 0 : kNoChange; }

    // Is set if the task is a challenge in which the student has made moves.
    const std::optional<ChallengePlayer>& run() const { return run_; }

  private:
    void draw_page(const PageContext& context) override;
    bool handle(const Action& action, Actions& consequences) override;
    const Assignment& assignment() const { return *job_.marking().assignment(); }
    const HandInRow& row() const { return job_.marking().rows()[row_]; }
    const TaskReview* review() const;
    std::size_t student_index() const;
    bool has_rival_hand_in() const;
    void review_current_task();

    void draw_student(const PageContext& context) const;
    void draw_review(const PageContext& context) const;
    void draw_save_button(const PageContext& context) const;
    void draw_run(const PageContext& context);
    void draw_moves(const PageContext& context);

    MarkingJob& job_;
    std::size_t row_;
    std::size_t task_;
    std::string student_;                               // see HandInRow::identity()
    bool is_chosen_ = false;                            // see Marking::is_chosen()
    mutable std::map<std::string, TaskReview> reviews_; // by language; review() fills it
    std::optional<ChallengePlayer> run_;
    ChallengePlayback playback_;
    render::LayoutCache node_positions_;
};

// For screen readers: the student of a row, the total and the note.
std::string spoken_mark(const Marking& marking, std::size_t row, const render::Catalog& catalog);

} // namespace app
