#include "app/practice/ui/question_screen.h"

#include "app/play/session/run_actions.h"
#include "app/play/text/spoken_text.h"
#include "app/practice/answer_lessons.h"
#include "app/practice/quiz_text.h"
#include "app/practice/ui/quiz_widgets.h"
#include "raft/core/join.h"

namespace app {

// Another screen of the same task may have changed the answers, or begun a new try.
void QuestionScreen::enter() {
    const QuizPlayer earlier = std::exchange(player_, work().resume_questions(task()));
    player_.return_to(earlier);
}

std::string QuestionScreen::spoken_text() const {
    const render::Catalog& catalog = workspace().language().catalog;
    std::string text = view_.spoken_text(player_, workspace().language());
    if (player_.is_homework()) return text;
    if (!player_.idea_to_revise().empty()) append_spoken_line(text, catalog.get("quiz.same_error"));
    if (!player_.is_final()) {
        // The checklist is announced as such, because its numbers would otherwise sound like further choices.
        const std::vector<std::string> checks = quiz_checklist(player_.quiz(), catalog);
        if (!checks.empty()) append_spoken_line(text, catalog_text("quiz.checklist") + ": " + raft::join(checks, " "));
    } else if (player_.precedes_new_round()) {
        append_spoken_line(text, catalog.get("quiz.comes_back"));
    } else if (player_.is_finished()) {
        append_spoken_line(text, catalog.get("quiz.complete"));
        append_spoken_line(text, right_answers_text(player_.right_count(), player_.count(), catalog));
    }
    return lesson::strip_markup(text);
}

void QuestionScreen::save() {
    work().record(task(), player_);
    save_practice_progress(workspace());
}

bool QuestionScreen::handle(const Action& action, Actions& consequences) {
    if (const auto* answer = action.get_if<GiveAnswer>()) {
        player_.give(answer->text);
        save();
    } else if (action.is<RestartTask>()) {
        player_ = work().restart_questions(task());
        save();
    } else if (action.is<Undo>() && work().can_undo_restart(task())) {
        work().undo_restart(task());
        player_ = work().resume_questions(task());
        save();
    } else if (action.is<ContinueTask>()) {
        if (!player_.show_next()) consequences.push_back(action_after_task());
    } else if (action.is<WatchAnswer>()) {
        consequences.emplace_back(WatchLesson{answer_lesson(player_.quiz(), player_.run(), workspace().languages)});
    } else {
        return false;
    }
    return true;
}

void QuestionScreen::draw_page(const PageContext& context) {
    const auto progress = [&] {
        if (player_.count() == 1) return;
        section_heading(context.style, question_number_text(player_.number(), player_.count(), context.style.catalog));
    };
    const auto ending = [&] { draw_ending(context); };
    const auto buttons = [&] { draw_buttons(context); };
    view_.draw(context, exercise(), player_, {progress, ending, buttons});
}

void QuestionScreen::draw_ending(const PageContext& context) const {
    const Style& style = context.style;
    if (player_.given() == nullptr) return;
    if (player_.is_homework()) {
        // A decision about a message becomes final when the student goes on to the next message.
        const bool becomes_final = std::holds_alternative<lesson::Decisions>(exercise().task.what);
        const char* key = becomes_final ? "quiz.recorded_for_now" : "quiz.recorded";
        if (workspace().storage.is_failing()) key = "quiz.not_stored";
        prose(style, style.text(key), style.theme.muted_text, kSmall);
        return;
    }
    if (!player_.idea_to_revise().empty()) {
        prose(style, style.text("quiz.same_error"), style.theme.text);
        lesson_row(style, workspace(), "drill_lesson", player_.idea_to_revise(), context.actions);
    }
    if (*player_.given() != player_.quiz().correct || player_.precedes_new_round())
        prose(style, style.text("quiz.comes_back"), style.theme.muted_text, kSmall);
    if (player_.number() < player_.count()) return;
    section_heading(style, right_answers_text(player_.right_count(), player_.count(), style.catalog));
    prose(style, style.text("quiz.complete"), style.theme.leader_text);
    prose(style, context.text(exercise().task.why), style.theme.text);
    draw_paper_section(style);
    next_item_row(context);
}

void QuestionScreen::draw_buttons(const PageContext& context) const {
    if (!player_.is_homework()) {
        if (work().can_undo_restart(task())) {
            action_button(context, {.key = "menu.undo", .begins_row = true}, Undo{});
        } else {
            action_button(context,
                          {.key = "practice.restart", .is_enabled = !player_.answer().empty(), .begins_row = true},
                          RestartTask{});
        }
        action_button(context, {.key = "quiz.show", .is_enabled = player_.can_show_run()}, WatchAnswer{});
    }
    if (view_.draw_check_button(context, player_)) return;
    const bool is_answered = player_.given() != nullptr;
    action_button(context,
                  {.key = "practice.next",
                   .is_enabled = is_answered,
                   .is_primary = true,
                   .is_next = true,
                   .begins_row = player_.is_homework()},
                  ContinueTask{});
}

} // namespace app
