// The page of a question: the logs and perhaps a message, and beside them the choices.
#include <imgui.h>
#include <imgui_internal.h>

#include "app/framework/ui/sentence_symbols.h"
#include "app/framework/ui/widgets.h"
#include "app/practice/practice_text.h"
#include "app/practice/quiz_text.h"
#include "app/practice/ui/practice_screen.h"
#include "app/practice/ui/quiz_widgets.h"

namespace app {
namespace {

using practice::Quiz;

void draw_choices(const PracticeContext& context, const QuizPlayer& player) {
    const bool is_homework = context.practice.task().is_homework;
    // A set of nodes is an answer only when the student has it checked.
    const bool needs_check = player.quiz().kind == Quiz::Kind::Electable && !is_homework;
    std::string& draft = context.memory.chosen_nodes;
    if (player.given() != nullptr) draft.clear();
    const std::optional<std::string> answer =
        quiz_choices(context.style, player.quiz(),
                     {.chosen = player.given() != nullptr ? *player.given() : draft,
                      .is_final = player.given() != nullptr && !is_homework,
                      .digit = typed_digit(context.memory.keys, context.window.dialog)});
    if (!answer) return;
    if (needs_check) {
        draft = *answer;
    } else {
        context.actions.emplace_back(GiveAnswer{*answer});
    }
}

void draw_feedback(const PracticeContext& context, const QuizPlayer& player) {
    const Style& style = context.style;
    const Quiz& quiz = player.quiz();
    const OpenExercise& task = context.practice.task();
    if (task.is_homework) {
        return prose(
            style,
            style.text(std::holds_alternative<lesson::Decisions>(task.exercise.task.what) ? "quiz.recorded_for_now"
                                                                                          : "quiz.recorded"),
            style.theme.muted_text, kSmall);
    }
    const bool is_right = *player.given() == quiz.correct;
    const std::string reason = context.text(player.reason());
    // On a phone, a long reason in large text would not be in view.
    constexpr float kBytesPerEm = 17; // of height
    const float height = style.em * static_cast<float>(reason.size()) / kBytesPerEm;
    const bool is_tight = ImGui::GetCursorPosY() + height > ImGui::GetWindowHeight();
    prose(style,
          style.catalog.fill(is_right ? "quiz.right" : "quiz.wrong",
                             {{"answer", choice_text(quiz, quiz.correct, style.catalog)}}),
          is_right ? style.theme.leader_text : style.theme.trouble_text);
    prose(style, reason, style.theme.text, is_tight ? kNormal : kTitle);
    prose(style, context.text(player.details()), style.theme.muted_text, is_stacked(style) ? kSmall : kNormal);
    if (player.number() < player.count() || task.source == OpenExercise::Source::Random) return;
    section_heading(style, right_answers_text(player.right_count(), player.count(), style.catalog));
    if (player.right_count() < player.count()) prose(style, style.text("quiz.needs_all"), style.theme.trouble_text);
    prose(style, context.text(task.exercise.task.why), style.theme.text);
    const std::string& section = task.exercise.task.section;
    if (!section.empty())
        prose(style, style.catalog.fill("practice.section", {{"section", section}}), style.theme.muted_text, kSmall);
}

void draw_quiz_progress(const PracticeContext& context, const QuizPlayer& player) {
    const OpenExercise& task = context.practice.task();
    const render::Catalog& catalog = context.style.catalog;
    if (player.count() > 1)
        section_heading(context.style, question_number_text(player.number(), player.count(), catalog));
    if (task.source != OpenExercise::Source::Random) return;
    const KindScore score = context.practice.random_score(std::get<lesson::QuestionKind>(task.exercise.task.what));
    const std::string cases = catalog.fill("quiz.cases_solved", {{"number", std::to_string(score.solved_cases)},
                                                                 {"count", std::to_string(score.case_count)}});
    section_heading(context.style, cases,
                    score.asked == 0 ? "" : right_answers_text(score.right, score.asked, catalog));
}

void draw_quiz_panel(const PracticeContext& context, const QuizPlayer& player) {
    const Style& style = context.style;
    const practice::Exercise& exercise = context.practice.task().exercise;
    // The reason may bring a scrollbar, which must not wrap the text above the choices differently.
    ImGuiWindow& window = *ImGui::GetCurrentWindow();
    if (!window.ScrollbarY) window.ContentRegionRect.Max.x -= ImGui::GetStyle().ScrollbarSize;
    if (!is_stacked(style)) title_text(style, exercise_title(exercise, style.language, style.catalog));
    if (!is_stacked(style)) prose(style, context.text(exercise.text), style.theme.muted_text);
    draw_quiz_progress(context, player);
    if (is_stacked(style)) draw_quiz_facts(style, player.quiz());
    prose(style, quiz_question(player.quiz(), style.catalog), style.theme.text);
    draw_choices(context, player);
    if (player.given() != nullptr) return draw_feedback(context, player);
    if (!is_stacked(style)) return;
    prose(style, context.text(exercise.text), style.theme.muted_text, kSmall);
    prose(style, quiz_legend(player.quiz(), style.catalog), style.theme.muted_text, kSmall);
}

void draw_quiz_buttons(const PracticeContext& context, const QuizPlayer& player) {
    const OpenExercise& task = context.practice.task();
    const bool is_answered = player.given() != nullptr;
    const bool can_restart = !task.is_homework && task.source != OpenExercise::Source::Random;
    if (can_restart) {
        action_button(context, {.key = "practice.restart", .is_enabled = !player.answer().empty(), .begins_row = true},
                      RestartTask{});
    }
    if (!task.is_homework) {
        action_button(context, {.key = "quiz.show", .is_enabled = player.can_show_run(), .begins_row = !can_restart},
                      WatchAnswer{});
    }
    if (!is_answered && !task.is_homework && player.quiz().kind == Quiz::Kind::Electable) {
        const std::string& nodes = context.memory.chosen_nodes;
        return action_button(context, {.key = "quiz.check", .is_enabled = !nodes.empty(), .is_primary = true},
                             GiveAnswer{nodes});
    }
    // The answer that completes a kind of random questions leads on in the course, unless the student wants more.
    const bool leads_on = task.source == OpenExercise::Source::Random && context.is_finished &&
                          context.window.next_item != nullptr && !context.memory.wants_more_questions;
    if (leads_on && page_button(context, {"quiz.another"})) {
        context.memory.wants_more_questions = true;
        context.actions.emplace_back(ContinueTask{});
    }
    action_button(
        context,
        {.key = "practice.next", .is_enabled = is_answered, .is_primary = true, .begins_row = task.is_homework},
        leads_on ? Action(OpenNextItem{}) : ContinueTask{});
}

} // namespace

void quiz_page(const PracticeContext& context, const QuizPlayer& player) {
    const SymbolScope symbols(context.style, raft::kMaxNodes);
    draw_panes(context.style, context.practice.task().exercise.id + std::to_string(player.number()),
               {[&] { draw_quiz_picture(context.style, player.quiz(), player.table()); },
                [&] {
                    draw_quiz_panel(context, player);
                    const bool is_random = context.practice.task().source == OpenExercise::Source::Random;
                    next_item_row(context, is_random ? context.is_finished : player.answer().size() == player.count());
                },
                [&] { draw_quiz_buttons(context, player); },
                quiz_picture_height(context.style, player.quiz(), player.table())});
}

} // namespace app
