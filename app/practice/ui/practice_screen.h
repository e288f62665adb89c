// Practice: its home page, tasks, typed logs, and the pages on which a teacher makes and marks homework.
#pragma once

#include "app/framework/ui/page_screen.h"
#include "app/framework/ui/page_widgets.h"
#include "app/framework/ui/screen.h"
#include "app/play/session/session.h"
#include "app/practice/practice.h"

namespace app {

struct ChallengeMemory {
    raft::NodeId node = 0;                           // whose moves are listed
    std::optional<render::Target> hovered;           // what the move under the mouse concerns
    std::optional<practice::PlayerMove> hinted_move; // to which the list has already turned
    std::optional<Session> picture;                  // plays the moves in `pictured_answer`
    practice::Answer pictured_answer;
    std::size_t turn = 0;                         // that the picture shows, or is moving to
    std::optional<std::size_t> turn_before_click; // while the picture plays the moves of that click
    bool was_finished = true;                     // in the last frame; reopening a solved challenge does not replay it
    std::optional<double> replay_seconds;         // since the replay began; negative while it is about to
    std::optional<std::size_t> reviewed_turn;     // at which a student's run stands unless it is replayed
};

// The state that the pages keep between frames.
struct PracticeMemory {
    PageKeys keys;
    render::LayoutCache node_positions;
    std::string chosen_nodes;   // of a question whose answer is a set
    bool hides_answers = false; // about typed logs
    // If set, Next gives another random question even though all cases are solved. That is so if they were solved
    // before the page opened, or if the student has asked for one more.
    bool wants_more_questions = false;
    ChallengeMemory challenge;
    std::string typed_name; // before the student signs in
    std::optional<ExportPractice::To> unconfirmed_hand_in;
    std::string searched_student;
    bool shows_task_bars = false; // instead of the table of marks, where both do not fit
};

struct PracticeContext {
    const Style& style;
    const Practice& practice;
    PracticeMemory& memory;
    Actions& actions;
    const WindowContext& window;
    bool is_finished;

    std::string text(const lesson::Texts& texts) const { return localized_text(texts, style.language); }
};

// Shows one page of Practice, which holds the state that the pages share.
class PracticeScreen final : public Screen {
  public:
    // `opening` is ShowPractice, OpenTask, OpenRandomQuestion or ReviewWork.
    explicit PracticeScreen(const Workspace& workspace, PracticeAction opening = ShowPractice{})
        : Screen(workspace), practice_(workspace.shared.get<Practice>()), opening_(std::move(opening)) {}

    std::string place() const override {
        return practice_.page() >= PracticePage::NewAssignment ? "teach" : "practice";
    }
    std::string title() const override;
    std::string spoken_text() const override { return app::spoken_text(practice_, workspace().language()); }
    ShareLink link() const override;
    // An empty address leaves the link of an assignment in the address bar, so that a reload opens it again.
    std::string address() const override { return assignment_ ? "" : Screen::address(); }
    const CourseItem* item() const override;
    bool is_finished() const override;
    const Topic* topic() const override;
    void enter() override;
    std::optional<FileProblem> leave() override;
    void tick(const Style& /*style*/, double seconds) override { practice_.tick(seconds); }
    double seconds_until_change() const override {
        const bool is_moving =
            (memory_.challenge.picture && memory_.challenge.picture->is_moving()) || memory_.challenge.replay_seconds;
        return practice_.is_busy() || is_moving ? 0 : Screen::seconds_until_change();
    }
    ScreenLayout draw(const Style& style, const WindowContext& window, Actions& actions) override;
    bool apply(const Action& action, Actions& consequences) override;

    const PracticeMemory& memory() const { return memory_; }

  private:
    const OpenExercise* task() const { return practice_.page() == PracticePage::Task ? &practice_.task() : nullptr; }

    Practice& practice_;
    PracticeAction opening_;                         // leads to this page again when the user comes back
    std::optional<practice::Assignment> assignment_; // that the page belongs to; another may be opened meanwhile
    std::optional<QuizPlayer> question_;             // that was shown when the user left
    std::optional<std::string> reviewed_student_;    // more hand-ins may give that row to another
    PracticeMemory memory_;
};

// The same as in page_keys.h, with the keys of the context.
bool page_button(const PracticeContext& context, const ActionButton& button);
// Adds the action if the button is pressed.
void action_button(const PracticeContext& context, const ActionButton& button, const Action& action);

// Offers the next item of the course if the task is over.
void next_item_row(const PracticeContext& context, bool is_over);

// Its pages, each in a file of that name.
void assignment_page(const PracticeContext& context);
void challenge_page(const PracticeContext& context, const ChallengePlayer& player);
void quiz_page(const PracticeContext& context, const QuizPlayer& player);
void logs_page(const PracticeContext& context);
void editor_page(const PracticeContext& context);
void new_challenge_page(const PracticeContext& context);
void marks_page(const PracticeContext& context);
void review_page(const PracticeContext& context);

// The parts of that page that stand beside a student's run.
void review_panel(const PracticeContext& context);
void review_buttons(const PracticeContext& context);

} // namespace app
