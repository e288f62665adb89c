// One student's work on one task: the question, both answers and the reason, or the student's run.
#include <imgui.h>

#include <algorithm>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/practice/ui/practice_screen.h"
#include "app/practice/ui/quiz_widgets.h"

namespace app {
namespace {

constexpr float kReviewWidth = 44; // em

// Returns nullptr if the row has no points.
const TaskReview* shown_review(const PracticeContext& context) {
    const auto& reviews = context.practice.teaching().review().by_language;
    const auto found = reviews.find(context.style.language);
    return found == reviews.end() ? nullptr : &found->second;
}

void draw_review(const PracticeContext& context, const TaskReview& review) {
    const Style& style = context.style;
    const Teaching& teaching = context.practice.teaching();
    const practice::Assignment& assignment = *teaching.marking().assignment();
    const std::size_t task = teaching.review().position.task;
    section_heading(style, numbered_title(assignment, task, style.languages.get(style.language)),
                    task_result_text(assignment.exercises[task], teaching.reviewed_row().tasks[task], style.catalog));
    const SymbolScope symbols(style, raft::kMaxNodes);
    for (const std::string& finding : review.findings)
        prose(style, finding, style.theme.text);
    for (std::size_t i = 0; i < review.questions.size(); ++i) {
        if (review.questions.size() > 1)
            section_heading(style, question_number_text(i + 1, review.questions.size(), style.catalog));
        ImGui::PushID(static_cast<int>(i));
        draw_asked_quiz(style, review.questions[i].quiz);
        draw_answer_review(style, review.questions[i]);
        ImGui::PopID();
    }
}

void draw_student(const PracticeContext& context) {
    const Style& style = context.style;
    const SymbolScope plain(style, 0);
    const Teaching& teaching = context.practice.teaching();
    const practice::Assignment& assignment = *teaching.marking().assignment();
    const MarkRow& row = teaching.reviewed_row();
    title_text(style, row_title(row));
    if (const std::optional<int> total = total_points(assignment, row))
        text_wrapped(score_text(*total, practice::max_points(assignment), style.catalog), style.theme.text);
    {
        const TextStyle text_style(style, kSmall);
        if (!row.file.empty() && !row.student().empty()) text_wrapped(row.place(), style.theme.muted_text);
        if (const std::string note = note_text(row, style.catalog); !note.empty())
            tinted_box(style, style.theme.trouble, [&] { text_wrapped(note, style.theme.trouble_text); });
    }
    const auto has_points = [&](const MarkRow* other) { return other != &row && !other->tasks.empty(); };
    if ((!row.tasks.empty() || row.status == MarkStatus::Superseded) &&
        std::ranges::any_of(teaching.marking().rows_of(teaching.review().student), has_points))
        action_button(context, {.key = "review.choose", .is_primary = true, .begins_row = true}, ChooseHandIn{});
    constexpr std::array kSigns{"✓", "±", "✗", "✗", "–", "?"}; // in the order of TaskOutcome
    const ReviewWork position = teaching.review().position;
    for (std::size_t task = 0; task < row.tasks.size(); ++task) {
        const TaskOutcome outcome = row.tasks[task].outcome;
        const std::string label = std::to_string(task + 1) + ". " + kSigns[static_cast<std::size_t>(outcome)] +
                                  "###review" + std::to_string(task);
        if (task > 0) continue_row(style, label);
        if (segment_button(style, label, task == position.task, outcome_color(style.theme, outcome)))
            context.actions.emplace_back(ReviewWork{position.row, task});
        item_tooltip(style, numbered_title(assignment, task, style.languages.get(style.language)));
    }
}

} // namespace

void review_panel(const PracticeContext& context) {
    draw_student(context);
    if (const TaskReview* review = shown_review(context)) draw_review(context, *review);
}

void review_buttons(const PracticeContext& context) {
    const bool has_student = !context.practice.teaching().reviewed_row().student().empty();
    action_button(context, {.key = "review.save", .is_enabled = has_student, .begins_row = true},
                  ExportPractice{ExportPractice::What::ReviewedFeedback});
}

void review_page(const PracticeContext& context) {
    if (const ChallengePlayer* run = context.practice.reviewed_run()) return challenge_page(context, *run);
    const Style& style = context.style;
    const TaskReview* review = shown_review(context);
    const auto [row, task] = context.practice.teaching().review().position;
    const std::string id = "###review" + std::to_string(row) + '_' + std::to_string(task);
    if (is_stacked(style) || review == nullptr) {
        return draw_column(style, id.c_str(), kReviewWidth, [&] {
            review_panel(context);
            review_buttons(context);
        });
    }
    const auto picture = [&] {
        ImGui::BeginChild("###questions");
        draw_column(style, id.c_str(), kReviewWidth, [&] { draw_review(context, *review); });
        ImGui::EndChild();
    };
    draw_panes(style, "review", {picture, [&] { draw_student(context); }, [&] { review_buttons(context); }});
}

} // namespace app
