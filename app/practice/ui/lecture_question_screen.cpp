#include "app/practice/ui/lecture_question_screen.h"

#include "app/play/session/run_actions.h"
#include "app/practice/answer_lessons.h"
#include "app/practice/ui/quiz_widgets.h"
#include "app/practice/ui/task_screen.h"

namespace app {

LectureQuestionScreen::LectureQuestionScreen(const Workspace& workspace, const CourseItem& item, Exercise exercise,
                                             std::vector<practice::Quiz> quizzes)
    : PageScreen(workspace),
      item_(item),
      exercise_(std::move(exercise)),
      quizzes_(std::move(quizzes)),
      player_(quizzes_, {}, QuizPlayer::Mode::Lecture, workspace.languages) {}

void LectureQuestionScreen::show(std::size_t step) {
    const Answer earlier_answers(step / 2);
    player_ = QuizPlayer(quizzes_, earlier_answers, QuizPlayer::Mode::Lecture, workspace().languages);
    if (step % 2 == 1) player_.reveal();
    view_ = {};
}

bool LectureQuestionScreen::show_next_step(Actions& /*consequences*/) {
    if (step() == last_step()) return false;
    show(step() + 1);
    return true;
}

bool LectureQuestionScreen::show_previous_step(Actions& /*consequences*/) {
    if (step() == 0) return false;
    show(step() - 1);
    return true;
}

void LectureQuestionScreen::begin_at(const LectureStep& step) {
    show(static_cast<std::size_t>(std::min<std::uint64_t>(step_number(step), last_step())));
}

bool LectureQuestionScreen::handle(const Action& action, Actions& consequences) {
    if (const auto* answer = action.get_if<GiveAnswer>()) {
        player_.give(answer->text);
    } else if (action.is<WatchAnswer>()) {
        consequences.emplace_back(WatchLesson{answer_lesson(player_.quiz(), player_.run(), workspace().languages)});
    } else {
        return false;
    }
    return true;
}

void LectureQuestionScreen::draw_page(const PageContext& context) {
    const auto progress = [&] {
        section_heading(context.style, question_number_text(player_.number(), player_.count(), context.style.catalog));
    };
    const auto ending = [&] {
        if (step() == last_step()) prose(context.style, context.text(exercise_.task.why), context.style.theme.text);
    };
    const auto buttons = [&] {
        action_button(context, {.key = "quiz.show", .is_enabled = player_.can_show_run(), .begins_row = true},
                      WatchAnswer{});
        if (view_.draw_check_button(context, player_)) return;
        action_button(context, {.key = player_.is_final() ? "lesson.continue" : "hands.reveal", .is_primary = true},
                      NextInLecture{});
    };
    view_.draw(context, exercise_, player_, {progress, ending, buttons});
}

} // namespace app
