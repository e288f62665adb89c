#include "app/practice/ui/question_view.h"

#include <imgui.h>
#include <imgui_internal.h>

#include "app/framework/ui/key_input.h"
#include "app/framework/ui/sentence_symbols.h"
#include "app/practice/practice_text.h"
#include "app/practice/quiz_text.h"
#include "app/practice/spoken_quiz.h"
#include "app/practice/ui/quiz_widgets.h"
#include "app/practice/ui/task_screen.h"
#include "raft/core/join.h"

namespace app {
namespace {

bool needs_check_button(const QuizPlayer& player) {
    return player.quiz().kind == practice::Quiz::Kind::Electable && !player.is_homework() && player.given() == nullptr;
}

bool is_answered_right(const QuizPlayer& player) {
    return *player.given() == player.quiz().correct;
}

std::string quiz_verdict(const QuizPlayer& player, const render::Catalog& catalog) {
    const std::string answer = choice_text(player.quiz(), player.quiz().correct, catalog);
    std::string text;
    if (player.is_revealed()) {
        text = catalog.fill("lesson.outcome", {{"right", answer}});
    } else if (is_answered_right(player)) {
        text = catalog.get("quiz.right");
    } else {
        text = catalog.fill("quiz.wrong", {{"given", choice_text(player.quiz(), *player.given(), catalog)}});
        append_sentence(text, error_text(player.quiz(), *player.given(), catalog), catalog);
        append_sentence(text, catalog.fill("quiz.right_answer", {{"answer", answer}}), catalog);
    }
    append_sentence(text, deciding_check_text(player.quiz(), catalog), catalog);
    return text;
}

void draw_checklist(const Style& style, const practice::Quiz& quiz) {
    const std::vector<std::string> items = quiz_checklist(quiz, style.catalog);
    if (!items.empty()) section_heading(style, style.text("quiz.checklist"));
    for (const std::string& item : items)
        prose(style, item, style.theme.muted_text);
}

void draw_quiz_feedback(const PageContext& context, const QuizPlayer& player) {
    const Style& style = context.style;
    const std::string reason = context.text(player.reason());
    // On a phone, a long reason in large text would not be in view. Its height is estimated from its length.
    constexpr float kBytesPerEmOfHeight = 17;
    const float height = style.em * static_cast<float>(reason.size()) / kBytesPerEmOfHeight;
    const bool is_tight = ImGui::GetCursorPosY() + height > ImGui::GetWindowHeight();
    prose(style, quiz_verdict(player, style.catalog),
          is_answered_right(player) ? style.theme.leader_text : style.theme.trouble_text);
    prose(style, reason, style.theme.text, is_tight ? kNormal : kTitle);
    prose(style, context.text(player.details()), style.theme.muted_text, is_stacked(style) ? kSmall : kNormal);
}

} // namespace

void QuestionView::draw(const PageContext& context, const Exercise& exercise, const QuizPlayer& player,
                        const Parts& parts) {
    const Style& style = context.style;
    claim_remote_keys();
    const SymbolScope symbols(style, raft::kMaxNodes);
    draw_panes(style, exercise.id + std::to_string(player.number()),
               {.picture = [&] { draw_quiz_picture(style, player.quiz(), player.table()); },
                .panel = [&] { draw_panel(context, exercise, player, parts); },
                .buttons = parts.buttons,
                .picture_height = quiz_picture_height(style, player.quiz(), player.table())});
}

void QuestionView::draw_panel(const PageContext& context, const Exercise& exercise, const QuizPlayer& player,
                              const Parts& parts) {
    const Style& style = context.style;
    // Always leave space for a scrollbar. Otherwise the text would wrap differently when the feedback makes one appear.
    ImGuiWindow& window = *ImGui::GetCurrentWindow();
    if (!window.ScrollbarY) window.ContentRegionRect.Max.x -= ImGui::GetStyle().ScrollbarSize;

    if (!is_stacked(style)) {
        title_text(style, exercise_title(exercise, style.language, style.catalog));
        prose(style, context.text(exercise.text), style.theme.muted_text);
    }
    parts.progress();
    if (is_stacked(style)) draw_quiz_facts(style, player.quiz());
    prose(style, quiz_question(player.quiz(), style.catalog), style.theme.text, style.presenting ? kTitle : kNormal);
    draw_choices(context, player);
    if (player.is_final()) draw_quiz_feedback(context, player);
    if (player.given() == nullptr && is_stacked(style)) {
        prose(style, context.text(exercise.text), style.theme.muted_text, kSmall);
        prose(style, quiz_legend(player.quiz(), style.catalog), style.theme.muted_text, kSmall);
    }
    parts.ending();
    if (!player.is_homework()) draw_checklist(style, player.quiz());
}

void QuestionView::draw_choices(const PageContext& context, const QuizPlayer& player) {
    if (player.given() != nullptr) chosen_nodes_.clear();
    const QuizChoices choices{.chosen = player.given() != nullptr ? *player.given() : chosen_nodes_,
                              .is_final = player.is_final(),
                              .digit = typed_digit(context)};
    const std::optional<std::string> answer = quiz_choices(context.style, player.quiz(), choices);
    if (!answer) return;
    if (needs_check_button(player)) {
        chosen_nodes_ = *answer;
    } else {
        context.actions.emplace_back(GiveAnswer{{}, *answer});
    }
}

bool QuestionView::draw_check_button(const PageContext& context, const QuizPlayer& player) const {
    if (!needs_check_button(player)) return false;
    action_button(context, {.key = "quiz.check", .is_enabled = !chosen_nodes_.empty(), .is_primary = true},
                  GiveAnswer{{}, chosen_nodes_});
    return true;
}

std::string QuestionView::spoken_text(const QuizPlayer& player, const Language& language) const {
    const std::string& chosen = player.given() != nullptr ? *player.given() : chosen_nodes_;
    if (!player.is_final()) return spoken_quiz(player.quiz(), chosen, language.catalog);
    const std::array sentences{quiz_verdict(player, language.catalog), localized_text(player.reason(), language.code),
                               localized_text(player.details(), language.code)};
    return lesson::strip_markup(raft::join(sentences, " "));
}

} // namespace app
