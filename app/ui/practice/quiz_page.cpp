// The page of a question: the logs and perhaps a message, and beside them the choices.
#include <fmt/format.h>
#include <imgui.h>
#include <imgui_internal.h>

#include <algorithm>
#include <cmath>

#include "app/text/practice_text.h"
#include "app/text/quiz_text.h"
#include "app/ui/practice/practice_screen.h"
#include "app/ui/shared/sentence_symbols.h"
#include "app/ui/shared/widgets.h"

namespace app {
namespace {

using practice::Quiz;

constexpr float kFactsWidth = 40; // em

float table_height(const Style& style, std::size_t rows, const Quiz& quiz) {
    const bool is_crowded = quiz.is_about_message() && rows > 3;
    const float pitch = is_stacked(style) ? (is_crowded ? 1.8F : 2.5F) : (is_crowded ? 3.2F : 4.0F);
    return style.em * (1.3F + pitch * static_cast<float>(rows));
}

// It includes what the answer adds to the table, so that nothing else moves then.
float reserved_height(const Style& style, const QuizPlayer& player) {
    const Quiz& quiz = player.quiz();
    std::size_t rows = player.table().rows.size();
    if (quiz.is_about_rejection()) rows = 2;
    if (std::holds_alternative<raft::AppendEntries>(quiz.message.body)) rows = 3;
    return table_height(style, rows, quiz) + (quiz.kind == Quiz::Kind::Safe ? 1.8F * style.em : 0);
}

void draw_quiz_logs(const Style& style, const QuizPlayer& player) {
    const render::TermTable& table = player.table();
    const float top = ImGui::GetCursorPosY();
    const float reserved = reserved_height(style, player);
    const float height = table.safe ? reserved : table_height(style, table.rows.size(), player.quiz());
    scene_item(style, render::term_table_scene(table, plain_view(style), {ImGui::GetContentRegionAvail().x, height}));
    ImGui::SetCursorPosY(top);
    ImGui::Dummy({1, std::round(reserved)});
}

void draw_facts(const Style& style, const Quiz& quiz) {
    const std::vector<std::string> facts = quiz_facts(quiz, style.catalog);
    if (facts.empty()) return;
    const float size = is_stacked(style) ? kSmall : kTitle;
    prose(style, facts.front(), style.theme.text, size);
    tinted_box(style, style.theme.accent, [&] { prose(style, facts.back(), style.theme.text, size); });
}

// If the panes are stacked, the panel has the texts, because their height varies.
void draw_quiz_picture(const Style& style, const QuizPlayer& player) {
    if (is_stacked(style)) return draw_quiz_logs(style, player);
    const ImVec2 space = ImGui::GetContentRegionAvail();
    const float height = reserved_height(style, player) + style.em * (player.quiz().is_about_message() ? 13.0F : 2.0F);
    ImGui::SetCursorPosY(std::max(ImGui::GetCursorPosY(), std::round((space.y - height) * 0.4F)));
    draw_quiz_logs(style, player);
    const float width = std::min(space.x, kFactsWidth * style.em);
    ImGui::SetCursorPosX(ImGui::GetCursorPosX() + std::round((space.x - width) / 2));
    ImGui::BeginChild("###facts", {width, 0}, ImGuiChildFlags_AutoResizeY);
    draw_facts(style, player.quiz());
    prose(style, quiz_legend(player.quiz(), style.catalog), style.theme.muted_text, kSmall);
    ImGui::EndChild();
}

// A digit picks the choice at that position, unless the choices are numbers themselves.
bool is_chosen_by_digit(const PracticeContext& context, const Quiz& quiz, const std::string& choice) {
    const std::optional<std::size_t> position = context.memory.keys.choice;
    // The table of commands has no key 0, because no node has that number.
    const bool is_zero_typed =
        context.window.view_state.dialog == Dialog::None && ImGui::GetIO().InputQueueCharacters.contains('0');
    if (!position) return is_zero_typed && choice == "0";
    const auto is_number = [](const std::string& text) { return text.front() >= '0' && text.front() <= '9'; };
    if (std::ranges::any_of(quiz.choices, is_number)) return choice == std::to_string(*position + 1);
    return *position < quiz.choices.size() && choice == quiz.choices[*position];
}

void draw_quiz_choices(const PracticeContext& context, const QuizPlayer& player) {
    const Quiz& quiz = player.quiz();
    const bool is_set = quiz.kind == Quiz::Kind::Electable;
    const bool is_homework = context.practice.task().is_homework;
    std::string& draft = context.memory.chosen_nodes;
    const std::string chosen = player.given() != nullptr ? *player.given() : is_set ? draft : "";
    const bool is_final = player.given() != nullptr && !is_homework;
    const char* const padding = quiz.choices.size() <= 2 ? "     " : context.style.touch_size > 0 ? "" : " ";
    for (const std::string& choice : quiz.choices) {
        const std::string label =
            fmt::format("{0}{1}{0}###choice_{2}", padding, choice_text(quiz, choice, context.style.catalog), choice);
        if (&choice != &quiz.choices.front()) continue_row(context.style, label);
        const bool is_chosen = is_set ? chosen.find(choice) != std::string::npos : chosen == choice;
        const bool is_correct = is_set ? quiz.correct.find(choice) != std::string::npos : quiz.correct == choice;
        const bool is_marked = is_final && (is_chosen || is_correct);
        const render::Theme& theme = context.style.theme;
        ImGui::BeginDisabled(is_final && !is_marked);
        const bool is_pressed = segment_button(context.style, label, is_chosen,
                                               !is_marked   ? theme.text
                                               : is_correct ? theme.leader_text
                                                            : theme.trouble_text);
        ImGui::EndDisabled();
        if (is_final || !(is_pressed || is_chosen_by_digit(context, quiz, choice))) continue;
        std::string answer = is_set ? chosen + choice : choice;
        if (is_set && is_chosen) std::erase(answer, choice.front());
        if (is_set) std::ranges::sort(answer);
        if (is_set && !is_homework) {
            draft = answer;
        } else {
            context.actions.emplace_back(GiveAnswer{answer});
        }
    }
    if (player.given() != nullptr) draft.clear();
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
    section_heading(style, style.catalog.fill("quiz.score", {{"right", std::to_string(player.right_count())},
                                                             {"count", std::to_string(player.count())}}));
    prose(style, context.text(task.exercise.task.why), style.theme.text);
    const std::string& section = task.exercise.task.section;
    if (!section.empty())
        prose(style, style.catalog.fill("practice.section", {{"section", section}}), style.theme.muted_text, kSmall);
}

void draw_quiz_progress(const PracticeContext& context, const QuizPlayer& player) {
    const OpenExercise& task = context.practice.task();
    const auto fill = [&](std::string_view key, std::string_view name, std::size_t number, std::size_t count) {
        return context.style.catalog.fill(key, {{name, std::to_string(number)}, {"count", std::to_string(count)}});
    };
    if (player.count() > 1)
        section_heading(context.style, fill("quiz.number", "number", player.number(), player.count()));
    if (task.source != OpenExercise::Source::Random) return;
    const KindScore score = context.practice.random_score(std::get<lesson::QuestionKind>(task.exercise.task.what));
    section_heading(context.style, fill("quiz.cases_solved", "number", score.solved_cases, score.case_count),
                    score.asked == 0 ? "" : fill("quiz.score", "right", score.right, score.asked));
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
    if (is_stacked(style)) draw_facts(style, player.quiz());
    prose(style, quiz_question(player.quiz(), style.catalog), style.theme.text);
    draw_quiz_choices(context, player);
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
    const bool leads_on = task.source == OpenExercise::Source::Random && context.window.is_finished &&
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
    const float picture_height = reserved_height(context.style, player) + 0.6F * context.style.em;
    draw_panes(
        context.style, context.practice.task().exercise.id + std::to_string(player.number()),
        {[&] { draw_quiz_picture(context.style, player); },
         [&] {
             draw_quiz_panel(context, player);
             const bool is_random = context.practice.task().source == OpenExercise::Source::Random;
             next_item_row(context, is_random ? context.window.is_finished : player.answer().size() == player.count());
         },
         [&] { draw_quiz_buttons(context, player); }, std::min(picture_height, ImGui::GetIO().DisplaySize.y * 0.42F)});
}

} // namespace app
