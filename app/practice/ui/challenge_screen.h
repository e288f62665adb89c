// The screen of a challenge: the cluster with what decided the last move, and beside it the goal and the possible
// moves.
#pragma once

#include "app/practice/ui/challenge_view.h"
#include "app/practice/ui/move_list.h"
#include "app/practice/ui/task_screen.h"

namespace app {

class ChallengeScreen final : public TaskScreen, public Animated, public HasLectureSteps {
  public:
    ChallengeScreen(const Workspace& workspace, const std::shared_ptr<AssignmentWork>& work, std::size_t task)
        : TaskScreen(workspace, work, task), player_(work->resume_challenge(task)) {}
    // Shows a shipped challenge in a lecture, without the stored work. The clicker steps through `model_answer`.
    ChallengeScreen(const Workspace& workspace, std::size_t shipped_task, Answer model_answer)
        : TaskScreen(workspace, practice_state(workspace).challenges, shipped_task),
          player_(exercise(), {}, /*is_homework=*/false, workspace.languages),
          model_answer_(std::move(model_answer)) {}

    sim::NodeNames node_names() const override { return exercise().setup.config.names; }
    std::string spoken_text() const override;
    bool is_finished() const override { return player_.is_finished(); }
    void enter() override;
    void tick(const Style& style, double seconds) override;
    bool is_working() const override { return player_.is_searching(); }
    double seconds_until_change() const override { return playback_.is_moving() || is_working() ? 0 : kNoChange; }
    bool show_next_step(Actions& consequences) override;
    bool show_previous_step(Actions& consequences) override;
    void begin_at(const LectureStep& step) override;
    void begin_at_end() override { begin_at(model_answer_); }
    LectureStep current_step() const override;
    float fraction_done() const override;

    const ChallengePlayer& player() const { return player_; }
    const ChallengePlayback& playback() const { return playback_; }

  private:
    void draw_page(const PageContext& context) override;
    bool handle(const Action& action, Actions& consequences) override;
    bool can_undo_restart() const { return lecture() == nullptr && work().can_undo_restart(task()); }
    bool change_answer(const Action& action);
    void select_last_mover();
    void handle_click(const render::Target& clicked, Actions& actions);

    Caption current_caption(const PageContext& context, const ChallengeView& view) const;
    std::optional<render::Target> selected_target() const;
    void draw_code_question(const PageContext& context, bool is_compact) const;
    void draw_panel(const PageContext& context, bool is_compact);
    void draw_result(const PageContext& context, bool is_compact) const;
    void draw_buttons(const PageContext& context, const ChallengeView& view) const;

    ChallengePlayer player_;
    Answer model_answer_; // empty outside a lecture
    ChallengePlayback playback_;
    MoveListState move_list_;
    render::LayoutCache node_positions_;
};

} // namespace app
