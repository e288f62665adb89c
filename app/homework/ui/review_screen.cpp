#include "app/homework/ui/review_screen.h"

#include <imgui.h>

#include <algorithm>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/homework/feedback.h"
#include "app/homework/teaching.h"
#include "app/homework/ui/background_jobs.h"
#include "app/practice/ui/challenge_view.h"
#include "app/practice/ui/code_listing.h"
#include "app/practice/ui/quiz_widgets.h"

namespace app {
namespace {

struct ChooseHandIn : ScreenAction {}; // Lets the reviewed hand-in count instead of the student's other ones.
struct UndoChoice : ScreenAction {};
struct SaveStudentFeedback : ScreenAction {};

const char* outcome_symbol(TaskOutcome outcome) {
    switch (outcome) {
        case TaskOutcome::Right: return "✓";
        case TaskOutcome::Partial: return "±";
        case TaskOutcome::Wrong:
        case TaskOutcome::Illegal: return "✗";
        case TaskOutcome::Unanswered: return "–";
        case TaskOutcome::Changed: return "?";
    }
    return "";
}

} // namespace

std::string spoken_mark(const Marking& marking, std::size_t row, const render::Catalog& catalog) {
    const HandInRow& mark = marking.rows()[row];
    std::string text = row_title(mark) + ": ";
    if (const std::optional<int> total = total_points(*marking.assignment(), mark)) text += points_text(*total) + ". ";
    return text + note_text(mark, catalog);
}

// --- The state ---

std::string ReviewScreen::spoken_text() const {
    const render::Catalog& catalog = workspace().language().catalog;
    std::string text = spoken_mark(job_.marking(), row_, catalog);
    if (review() != nullptr) text += ' ' + review_text(*review(), catalog);
    return text;
}

// Further hand-ins may have given the row to another student, and the editor may have removed the task.
bool ReviewScreen::is_obsolete() const {
    return row_ >= job_.marking().rows().size() || row().identity() != student_ ||
           task_ >= assignment().exercises.size();
}

// Returns nullptr if the row has no points.
const TaskReview* ReviewScreen::review() const {
    if (row().tasks.empty()) return nullptr;
    const Language& language = workspace().language();
    const auto [entry, is_new] = reviews_.try_emplace(language.code);
    if (is_new) entry->second = review_task(assignment(), row(), task_, language).finish();
    return &entry->second;
}

// Returns the index into Marking::Results::students. The row must have a student.
std::size_t ReviewScreen::student_index() const {
    const auto& students = job_.marking().results().students;
    const auto has_row = [&](const std::vector<std::size_t>& rows) { return std::ranges::count(rows, row_) > 0; };
    return static_cast<std::size_t>(std::ranges::find_if(students, has_row) - students.begin());
}

// Returns whether this hand-in could count, and another one of the same student has points.
bool ReviewScreen::has_rival_hand_in() const {
    if (row().tasks.empty() && row().status != HandInStatus::Superseded) return false;
    const Marking::Results& results = job_.marking().results();
    for (std::size_t other = 0; other < results.rows.size(); ++other) {
        if (other != row_ && results.identities[other] == student_ && !results.rows[other].tasks.empty()) return true;
    }
    return false;
}

void ReviewScreen::review_current_task() {
    const Answer earlier_moves = run_ ? run_->answer() : Answer();
    reviews_.clear();
    run_.reset();
    if (review() != nullptr && !review()->moves.empty()) {
        const Exercise& exercise = assignment().exercises[task_];
        ChallengePlayer player(exercise, row().answer_to(exercise), /*is_homework=*/true, workspace().languages);
        if (!player.is_reading_code()) run_ = std::move(player);
    }
    if (run_ && run_->answer() == earlier_moves) return; // the picture stays where the teacher has left it
    playback_ = {};
    if (run_ && !workspace().settings.reduced_motion) playback_.start_replay();
}

void ReviewScreen::enter() {
    workspace().shared.get<Teaching>().make_current(job_);
    is_chosen_ = job_.marking().is_chosen(row_);
    review_current_task(); // the marks may have changed while another screen was shown
}

void ReviewScreen::tick(const Style& style, double seconds) {
    if (run_) playback_.tick(*run_, seconds, style.reduced_motion);
}

bool ReviewScreen::handle(const Action& action, Actions& consequences) {
    if (const auto* position = action.get_if<ReviewWork>()) {
        task_ = position->task;
        run_.reset();
        review_current_task();
    } else if (action.is<ChooseHandIn>()) {
        workspace().shared.get<Teaching>().choose_hand_in(job_, row_);
        consequences.emplace_back(GoBack{});
    } else if (action.is<UndoChoice>()) {
        workspace().shared.get<Teaching>().undo_choice(job_, row_);
        consequences.emplace_back(GoBack{});
    } else if (action.is<SaveStudentFeedback>()) {
        consequences.push_back(
            offer_when_written(feedback_page(job_.marking(), student_index(), workspace().language())));
    } else {
        return false;
    }
    return true;
}

// --- Drawing ---

void ReviewScreen::draw_page(const PageContext& context) {
    constexpr float kWidth = 44; // em
    const Style& style = context.style;
    const std::string id = "###review_of_task" + std::to_string(task_);
    if (run_) {
        draw_run(context);
    } else if (is_stacked(style) || review() == nullptr) {
        draw_column(style, id.c_str(), kWidth, [&] {
            draw_student(context);
            draw_review(context);
            draw_save_button(context);
        });
    } else {
        const auto questions = [&] {
            ImGui::BeginChild("###questions");
            draw_column(style, id.c_str(), kWidth, [&] { draw_review(context); });
            ImGui::EndChild();
        };
        draw_panes(style, "review", {questions, [&] { draw_student(context); }, [&] { draw_save_button(context); }});
    }
}

void ReviewScreen::draw_student(const PageContext& context) const {
    const Style& style = context.style;
    const SymbolScope plain(style, 0); // a letter in a name is not a node
    title_text(style, row_title(row()));
    if (const std::optional<int> total = total_points(assignment(), row()))
        text_wrapped(score_text(*total, max_points(assignment()), style.catalog), style.theme.text);
    {
        const TextStyle text_style(style, kSmall);
        if (!row().file.empty() && !row().student().empty()) text_wrapped(row().place(), style.theme.muted_text);
        if (const std::string note = note_text(row(), style.catalog); !note.empty())
            tinted_box(style, style.theme.trouble, [&] { text_wrapped(note, style.theme.trouble_text); });
    }
    if (has_rival_hand_in())
        action_button(context, {.key = "review.choose", .is_primary = true, .begins_row = true}, ChooseHandIn{});
    if (is_chosen_) action_button(context, {.key = "review.undo_choice", .begins_row = true}, UndoChoice{});
    for (std::size_t task = 0; task < row().tasks.size(); ++task) {
        const TaskOutcome outcome = row().tasks[task].outcome;
        const std::string label =
            std::to_string(task + 1) + ". " + outcome_symbol(outcome) + "###review" + std::to_string(task);
        if (task > 0) continue_row(style, label);
        if (segment_button(style, label, task == task_, outcome_color(style.theme, outcome)))
            context.actions.emplace_back(ReviewWork{{}, row_, task});
        item_tooltip(style, numbered_title(assignment(), task, context.language()));
    }
}

void ReviewScreen::draw_review(const PageContext& context) const {
    if (review() == nullptr) return;
    const Style& style = context.style;
    const std::vector<TaskReview::Question>& questions = review()->questions;
    section_heading(style, numbered_title(assignment(), task_, context.language()),
                    task_result_text(assignment().exercises[task_], row().tasks[task_], style.catalog));
    const SymbolScope symbols(style, raft::kMaxNodes);
    for (const std::string& finding : review()->findings)
        prose(style, finding, style.theme.text);
    for (std::size_t i = 0; i < questions.size(); ++i) {
        if (questions.size() > 1) section_heading(style, question_number_text(i + 1, questions.size(), style.catalog));
        ImGui::PushID(static_cast<int>(i));
        draw_asked_quiz(style, questions[i].quiz);
        draw_answer_review(style, questions[i]);
        ImGui::PopID();
    }
}

void ReviewScreen::draw_save_button(const PageContext& context) const {
    const bool has_student = !row().student().empty();
    action_button(context, {.key = "review.save", .is_enabled = has_student, .begins_row = true},
                  SaveStudentFeedback{});
}

void ReviewScreen::draw_run(const PageContext& context) {
    const Exercise& exercise = assignment().exercises[task_];
    const ChallengeView view(context, *run_, playback_, node_positions_);
    const Caption caption = playback_.turn() == 0 ? Caption{context.text(exercise.text)} : view.replay_caption();
    const auto panel = [&] {
        draw_student(context);
        draw_review(context);
        if (run_->line()) code_listing(context, *run_);
        draw_moves(context);
    };
    const auto buttons = [&] {
        draw_save_button(context);
        view.draw_replay_button();
    };
    view.draw(exercise.id, {caption, panel, buttons});
}

void ReviewScreen::draw_moves(const PageContext& context) {
    section_heading(context.style, context.style.text("review.moves"));
    for (std::size_t turn = 1; turn < run_->turns().size(); ++turn) {
        const ListRow move{.id = "turn" + std::to_string(turn),
                           .text = context.text(run_->turns()[turn].text),
                           .is_highlighted = turn == playback_.turn()};
        if (list_row(context.style, move)) playback_.show_turn(turn);
    }
}

} // namespace app
