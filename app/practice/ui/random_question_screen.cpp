#include "app/practice/ui/random_question_screen.h"

#include <random>

#include "app/practice/answer_lessons.h"
#include "app/practice/ui/quiz_widgets.h"
#include "app/practice/ui/task_screen.h"
#include "raft/practice/question_cases.h"

namespace app {
namespace {

constexpr const char* kRandomWork = "questions"; // the key in the progress file

const CaseScores& stored_scores(const Workspace& workspace) {
    return practice_state(workspace).progress.find(kRandomWork).scores;
}

QuizPlayer next_random_question(const Workspace& workspace, lesson::QuestionKind kind) {
    const practice::Quiz quiz =
        practice::quiz_of_case(next_case(stored_scores(workspace), kind), std::random_device()());
    return {{quiz}, {}, /*is_homework=*/false, workspace.languages};
}

} // namespace

RandomQuestionScreen::RandomQuestionScreen(const Workspace& workspace, lesson::QuestionKind kind)
    : PageScreen(workspace),
      kind_(kind),
      exercise_{.task = {kind}},
      player_(next_random_question(workspace, kind)),
      wants_more_questions_(score().is_complete()) {}

std::string RandomQuestionScreen::title() const {
    return workspace().course.title(*item(), workspace().language());
}

const CourseItem* RandomQuestionScreen::item() const {
    return workspace().course.find(item_key(kQuestionKind, lesson::kQuestionKinds[static_cast<std::size_t>(kind_)]));
}

KindScore RandomQuestionScreen::score() const {
    return score_of(stored_scores(workspace()), kind_);
}

void RandomQuestionScreen::answer(const std::string& choice) {
    if (player_.is_final()) return;
    player_.give(choice);
    CaseScores& scores = practice_state(workspace()).progress.edit(kRandomWork).scores;
    count_answer(scores, kind_, player_.quiz().case_id, player_.right_count() > 0);
    save_practice_progress(workspace());
}

bool RandomQuestionScreen::handle(const Action& action, Actions& consequences) {
    if (const auto* given = action.get_if<GiveAnswer>()) {
        answer(given->text);
    } else if (action.is<ContinueTask>()) {
        player_ = next_random_question(workspace(), kind_);
    } else if (action.is<WatchAnswer>()) {
        consequences.emplace_back(WatchLesson{answer_lesson(player_.quiz(), player_.run(), workspace().languages)});
    } else {
        return false;
    }
    return true;
}

void RandomQuestionScreen::draw_page(const PageContext& context) {
    const auto progress = [&] { draw_score(context.style); };
    const auto ending = [&] {
        if (is_finished()) next_item_row(context);
    };
    const auto buttons = [&] { draw_buttons(context); };
    view_.draw(context, exercise_, player_, {progress, ending, buttons});
}

void RandomQuestionScreen::draw_score(const Style& style) const {
    const KindScore current = score();
    const std::string cases = style.catalog.fill("quiz.cases_solved", {{"number", std::to_string(current.solved_cases)},
                                                                       {"count", std::to_string(current.case_count)}});
    section_heading(style, cases,
                    current.asked == 0 ? "" : right_answers_text(current.right, current.asked, style.catalog));
}

void RandomQuestionScreen::draw_buttons(const PageContext& context) {
    action_button(context, {.key = "quiz.show", .is_enabled = player_.can_show_run(), .begins_row = true},
                  WatchAnswer{});
    if (view_.draw_check_button(context, player_)) return;
    // The answer that solves the last case leads on in the course, unless the student wants more.
    const bool leads_on = is_finished() && context.window.next_item != nullptr && !wants_more_questions_;
    if (leads_on && page_button(context, {"quiz.another"})) {
        wants_more_questions_ = true;
        context.actions.emplace_back(ContinueTask{});
    }
    action_button(context, {.key = "practice.next", .is_enabled = player_.given() != nullptr, .is_primary = true},
                  leads_on ? Action(OpenNextItem{}) : ContinueTask{});
}

} // namespace app
