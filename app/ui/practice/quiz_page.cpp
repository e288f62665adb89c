// The page of a question: the logs and perhaps a message, and beside them the choices.
#include <imgui.h>

#include <algorithm>
#include <cmath>

#include "app/text/practice_text.h"
#include "app/ui/practice/practice_screen.h"
#include "app/ui/shared/sentence_symbols.h"
#include "app/ui/shared/widgets.h"

namespace app {
namespace {

using practice::Quiz;

constexpr float kFactsWidth = 34; // em

void draw_picture(const PracticeContext& context, const QuizPlayer& player) {
    const Style& style = context.style;
    const std::vector<std::string> facts = quiz_facts(player.quiz(), style.catalog);
    const bool stacks = is_stacked(style);
    const ImVec2 space = ImGui::GetContentRegionAvail();
    const float table_height = facts.empty() ? space.y - (stacks ? 0 : 4 * style.em) : style.em * (stacks ? 4 : 6);
    const render::Scene scene = render::term_table_scene(player.table(), plain_view(style), {space.x, table_height});
    const float facts_height = facts.empty() ? 2 * style.em : 10 * style.em;
    if (!stacks) {
        ImGui::SetCursorPosY(
            std::max(ImGui::GetCursorPosY(), std::round((space.y - scene.area.height - facts_height) * 0.4F)));
    }
    scene_item(style, scene);
    if (stacks && facts.empty()) return;
    const float width = std::min(space.x, kFactsWidth * style.em);
    ImGui::SetCursorPos(
        {ImGui::GetCursorPosX() + std::round((space.x - width) / 2), ImGui::GetCursorPosY() + (stacks ? 0 : style.em)});
    ImGui::BeginChild("###facts", {width, 0}, ImGuiChildFlags_AutoResizeY);
    if (facts.empty()) {
        prose(style, style.text("quiz.legend"), style.theme.muted_text, kSmall);
    } else {
        const float size = stacks ? kSmall : kTitle;
        prose(style, facts.front(), style.theme.text, size);
        tinted_box(style, style.theme.candidate, [&] { prose(style, facts.back(), style.theme.text, size); });
    }
    ImGui::EndChild();
}

void draw_choices(const PracticeContext& context, const QuizPlayer& player) {
    const Quiz& quiz = player.quiz();
    const bool is_set = quiz.kind == Quiz::Kind::Electable;
    const bool is_homework = context.practice.task().is_homework;
    std::string& draft = context.memory.chosen_nodes;
    const std::string chosen = player.given() != nullptr ? *player.given() : is_set ? draft : "";
    const bool is_final = player.given() != nullptr && !is_homework;
    for (const std::string& choice : quiz.choices) {
        const std::string label = "  " + choice_text(quiz, choice, context.style.catalog) + "  ###choice_" + choice;
        if (&choice != &quiz.choices.front()) continue_row(context.style, label);
        const bool is_chosen = is_set ? chosen.find(choice) != std::string::npos : chosen == choice;
        ImGui::BeginDisabled(is_final && !is_chosen);
        const bool is_pressed = segment_button(context.style, label, is_chosen);
        ImGui::EndDisabled();
        if (!is_pressed || is_final) continue;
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
    tinted_box(style, is_right ? style.theme.leader : style.theme.trouble, [&] {
        prose(style,
              style.catalog.fill(is_right ? "quiz.right" : "quiz.wrong",
                                 {{"answer", choice_text(quiz, quiz.correct, style.catalog)}}),
              is_right ? style.theme.leader_text : style.theme.trouble_text);
    });
    prose(style, context.text(player.reason()), style.theme.text);
    if (player.number() < player.count() || task.source == OpenExercise::Source::Random) return;
    section_heading(style, style.catalog.fill("quiz.score", {{"right", std::to_string(player.right_count())},
                                                             {"count", std::to_string(player.count())}}));
    prose(style, context.text(task.exercise.task.why), style.theme.text);
    const std::string& section = task.exercise.task.section;
    if (!section.empty())
        prose(style, style.catalog.fill("practice.section", {{"section", section}}), style.theme.muted_text, kSmall);
}

void draw_panel(const PracticeContext& context, const QuizPlayer& player) {
    const Style& style = context.style;
    const practice::Exercise& exercise = context.practice.task().exercise;
    if (!is_stacked(style)) title_text(style, exercise_title(exercise, style.language, style.catalog));
    if (!is_stacked(style) || player.answer().empty()) prose(style, context.text(exercise.text), style.theme.text);
    if (player.count() > 1) {
        section_heading(style, style.catalog.fill("quiz.number", {{"number", std::to_string(player.number())},
                                                                  {"count", std::to_string(player.count())}}));
    }
    prose(style, quiz_question(player.quiz(), style.catalog), style.theme.text);
    draw_choices(context, player);
    if (player.given() != nullptr) return draw_feedback(context, player);
    if (is_stacked(style)) prose(style, style.text("quiz.legend"), style.theme.muted_text, kSmall);
}

void draw_buttons(const PracticeContext& context, const QuizPlayer& player) {
    const OpenExercise& task = context.practice.task();
    const bool is_answered = player.given() != nullptr;
    if (!is_answered && !task.is_homework && player.quiz().kind == Quiz::Kind::Electable) {
        const std::string& nodes = context.memory.chosen_nodes;
        return action_button(
            context, {.key = "quiz.check", .is_enabled = !nodes.empty(), .is_primary = true, .begins_row = true},
            GiveAnswer{nodes});
    }
    const bool can_restart = !task.is_homework && task.source != OpenExercise::Source::Random;
    if (can_restart) {
        action_button(context, {.key = "practice.restart", .is_enabled = !player.answer().empty(), .begins_row = true},
                      RestartTask{});
    }
    action_button(context,
                  {.key = "practice.next", .is_enabled = is_answered, .is_primary = true, .begins_row = !can_restart},
                  ContinueTask{});
}

} // namespace

void quiz_page(const PracticeContext& context, const QuizPlayer& player) {
    const SymbolScope symbols(context.style, raft::kMaxNodes);
    const float picture_height = context.style.em * (player.quiz().is_about_message() ? 12.5F : 15.0F);
    draw_panes(
        context.style, context.practice.task().exercise.id + std::to_string(player.number()),
        {[&] { draw_picture(context, player); },
         [&] {
             draw_panel(context, player);
             next_item_row(context, player.answer().size() == player.count());
         },
         [&] { draw_buttons(context, player); }, std::min(picture_height, ImGui::GetIO().DisplaySize.y * 0.42F)});
}

} // namespace app
