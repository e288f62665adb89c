#include "app/practice/ui/quiz_widgets.h"

#include <fmt/format.h>
#include <imgui.h>

#include <algorithm>
#include <cmath>

#include "app/framework/course.h"
#include "app/framework/ui/page_widgets.h"
#include "app/framework/ui/widgets.h"
#include "app/practice/quiz_table.h"
#include "app/practice/quiz_text.h"
#include "app/practice/spoken_quiz.h"
#include "render/logs/log_table.h"

namespace app {
namespace {

using practice::Quiz;

constexpr float kFactsWidth = 40; // em

// Returns the distance between two rows of logs, in em.
float quiz_row_pitch(const Style& style, bool is_crowded) {
    if (is_stacked(style)) return is_crowded ? 1.8F : 2.5F;
    return is_crowded ? 3.2F : 4.0F;
}

// Returns the height in em of the indexes and, if one of the rows is a request, of its labels.
float height_above_rows(const Quiz& quiz, std::size_t rows) {
    const bool has_request =
        rows > 1 && quiz.is_about_message() && (!quiz.is_about_reply() || quiz.is_about_rejection());
    return 1.3F + (has_request ? render::kMessageLabelHeight : 0);
}

float table_height(const Style& style, std::size_t rows, const Quiz& quiz) {
    const bool is_crowded = quiz.is_about_message() && rows > 3;
    const float pitch = quiz_row_pitch(style, is_crowded);
    return style.em * (height_above_rows(quiz, rows) + pitch * static_cast<float>(rows));
}

// Returns the height of the table with the rows that the answer will add, so that nothing else moves then.
float reserved_height(const Style& style, const Quiz& quiz, const render::TermTable& table) {
    std::size_t rows = table.rows.size();
    if (quiz.is_about_rejection()) rows = 2; // the leader's log and its next request
    // These rows are the log before the request, the request, and the log after it.
    if (std::holds_alternative<raft::AppendEntries>(quiz.message.body)) rows = 3;
    return table_height(style, rows, quiz) + (quiz.kind == Quiz::Kind::Safe ? 1.8F * style.em : 0);
}

void draw_quiz_logs(const Style& style, const Quiz& quiz, const render::TermTable& table) {
    const float top = ImGui::GetCursorPosY();
    const float reserved = reserved_height(style, quiz, table);
    const float height = table.safe ? reserved : table_height(style, table.rows.size(), quiz);
    scene_item(style, render::term_table_scene(table, plain_view(style), {ImGui::GetContentRegionAvail().x, height}));
    ImGui::SetCursorPosY(top);
    ImGui::Dummy({1, std::round(reserved)});
}

// Returns the spaces on each side of a choice's text. Few choices get wider buttons.
const char* choice_padding(const Style& style, const Quiz& quiz) {
    if (quiz.choices.size() <= 2) return "     ";
    return style.touch_size > 0 ? "" : " ";
}

// Adds a node to an answer such as "ACD", or removes it.
std::string with_letter_toggled(std::string letters, char letter) {
    const bool was_chosen = std::erase(letters, letter) > 0;
    if (!was_chosen) letters += letter;
    std::ranges::sort(letters);
    return letters;
}

} // namespace

std::string question_number_text(std::size_t number, std::size_t count, const render::Catalog& catalog) {
    return catalog.fill("quiz.number", {{"number", std::to_string(number)}, {"count", std::to_string(count)}});
}

std::string right_answers_text(std::size_t right, std::size_t count, const render::Catalog& catalog) {
    return catalog.fill("quiz.score", {{"right", std::to_string(right)}, {"count", std::to_string(count)}});
}

void draw_quiz_facts(const Style& style, const Quiz& quiz) {
    const std::vector<std::string> facts = quiz_facts(quiz, style.catalog);
    if (facts.empty()) return;
    const float size = is_stacked(style) ? kSmall : kTitle;
    prose(style, facts.front(), style.theme.text, size);
    tinted_box(style, style.theme.accent, [&] { prose(style, facts.back(), style.theme.text, size); });
}

void draw_quiz_picture(const Style& style, const Quiz& quiz, const render::TermTable& table) {
    if (is_stacked(style)) {
        draw_quiz_logs(style, quiz, table);
        return;
    }
    const ImVec2 space = ImGui::GetContentRegionAvail();
    const float height = reserved_height(style, quiz, table) + style.em * (quiz.is_about_message() ? 13.0F : 2.0F);
    ImGui::SetCursorPosY(std::max(ImGui::GetCursorPosY(), std::round((space.y - height) * 0.4F)));
    draw_quiz_logs(style, quiz, table);
    const float width = std::min(space.x, kFactsWidth * style.em);
    ImGui::SetCursorPosX(ImGui::GetCursorPosX() + std::round((space.x - width) / 2));
    ImGui::BeginChild("###facts", {width, 0}, ImGuiChildFlags_AutoResizeY);
    draw_quiz_facts(style, quiz);
    prose(style, quiz_legend(quiz, style.catalog), style.theme.muted_text, kSmall);
    ImGui::EndChild();
}

float quiz_picture_height(const Style& style, const Quiz& quiz, const render::TermTable& table) {
    return std::min(reserved_height(style, quiz, table) + 0.6F * style.em, ImGui::GetIO().DisplaySize.y * 0.42F);
}

std::optional<std::string> quiz_choices(const Style& style, const Quiz& quiz, const QuizChoices& state) {
    const render::Theme& theme = style.theme;
    const bool allows_several = quiz.kind == Quiz::Kind::Electable;
    const auto includes = [&](const std::string& answer, const std::string& choice) {
        return allows_several ? answer.find(choice) != std::string::npos : answer == choice;
    };
    const char* const padding = choice_padding(style, quiz);
    const AccessibleGroup group(style.text("spoken.choices"));
    std::optional<std::string> answer;
    for (const std::string& choice : quiz.choices) {
        const std::string label =
            fmt::format("{0}{1}{0}###choice_{2}", padding, choice_text(quiz, choice, style.catalog), choice);
        if (&choice != &quiz.choices.front()) continue_row(style, label);
        const bool is_chosen = includes(state.chosen, choice);
        const bool is_correct = includes(quiz.correct, choice);
        const bool is_marked = state.is_final && (is_chosen || is_correct);
        const render::Color marked_color = is_correct ? theme.leader_text : theme.trouble_text;
        ImGui::BeginDisabled(state.is_final && !is_marked);
        const bool is_pressed = segment_button(style, label, is_chosen, is_marked ? marked_color : theme.text);
        ImGui::EndDisabled();
        if (state.is_final) continue;
        if (is_pressed || (state.digit && state.digit == digit_of_choice(quiz, choice)))
            answer = allows_several ? with_letter_toggled(state.chosen, choice.front()) : choice;
    }
    return answer;
}

void draw_asked_quiz(const Style& style, const Quiz& quiz) {
    const render::TermTable table = table_of(quiz);
    const float height =
        style.em * (height_above_rows(quiz, table.rows.size()) + 2.5F * static_cast<float>(table.rows.size()));
    scene_item(style, render::term_table_scene(table, plain_view(style), {ImGui::GetContentRegionAvail().x, height}));
    for (const std::string& fact : quiz_facts(quiz, style.catalog))
        prose(style, fact, style.theme.text);
    prose(style, quiz_question(quiz, style.catalog), style.theme.text);
}

void draw_answer_review(const Style& style, const AnswerReview& review) {
    const render::Color color = outcome_color(style.theme, review.outcome);
    tinted_box(style, color, [&] { prose(style, review.verdict, color); });
    prose(style, review.reason, style.theme.text);
    prose(style, review.details, style.theme.muted_text, kSmall);
}

void lesson_row(const Style& style, const Workspace& workspace, const std::string& id, std::string_view idea,
                Actions& actions) {
    const Course& course = workspace.course;
    const CourseItem* lesson = course.lesson_about(idea);
    if (lesson == nullptr) return;
    const std::string text =
        style.catalog.fill("practice_exam.lesson", {{"title", course.title(*lesson, workspace.language())}});
    if (list_row(style, {id, text, "▸"})) actions.push_back(course.action_to_review(*lesson, idea));
}

render::Color outcome_color(const render::Theme& theme, TaskOutcome outcome) {
    switch (outcome) {
        case TaskOutcome::Right: return theme.leader_text;
        case TaskOutcome::Partial: return theme.candidate_text;
        case TaskOutcome::Wrong:
        case TaskOutcome::Illegal: return theme.trouble_text;
        case TaskOutcome::Unanswered: return theme.muted_text;
        case TaskOutcome::Changed: break;
    }
    return theme.client_text;
}

} // namespace app
