#include "app/practice/ui/practice_screen.h"

#include <imgui.h>

#include <algorithm>

#include "app/framework/ui/cards.h"
#include "app/framework/ui/widgets.h"
#include "app/play/ui/shared/shortcuts.h"
#include "app/practice/practice_text.h"

namespace app {
namespace {

constexpr float kAssignmentWidth = 38; // em

void home_page(const PracticeContext& context) {
    const Style& style = context.style;
    page_heading(style, "place.practice");
    const Course& course = context.window.course;
    const Topic* topic = course.topic("challenges");
    std::vector<const CourseItem*> tasks = topic == nullptr ? std::vector<const CourseItem*>() : topic->items();
    std::erase_if(tasks, [](const CourseItem* item) { return item->kind != kChallengeKind; });
    const auto is_done = [&](const CourseItem* item) { return course.is_done(*item); };
    const auto done = std::ranges::count_if(tasks, is_done);
    const auto next = std::ranges::find_if_not(tasks, is_done);
    action_button(context,
                  {.key = next == tasks.begin() ? "practice.first" : "practice.next_open",
                   .is_enabled = next != tasks.end(),
                   .is_primary = true,
                   .begins_row = true},
                  next == tasks.end() ? Action(OpenTask{}) : course.action_to_open(**next));
    action_button(context, {"exam.title"}, ShowPractice{PracticePage::Logs});
    action_button(context, {"break.title"}, ShowDialog{Dialog::BreakIt});
    if (context.practice.assignment() != nullptr)
        action_button(context, {"practice.open_assignment"}, ShowPractice{PracticePage::Assignment});
    ImGui::SameLine();
    if (const std::string progress = style.catalog.fill(
            "practice.done", {{"done", std::to_string(done)}, {"count", std::to_string(tasks.size())}});
        text_width(progress) < ImGui::GetContentRegionAvail().x) {
        text_colored(progress, style.theme.muted_text);
    } else {
        ImGui::NewLine();
    }
    unfinished_homework_rows(style, context.practice, 3, context.actions);
    topic_sections(style, course, topic, context.actions);
}

} // namespace

bool page_button(const PracticeContext& context, const ActionButton& button) {
    return page_button(context.style, context.memory.keys, button);
}

void action_button(const PracticeContext& context, const ActionButton& button, const Action& action) {
    if (page_button(context, button)) context.actions.push_back(action);
}

void next_item_row(const PracticeContext& context, bool is_over) {
    const WindowContext& window = context.window;
    if (!is_over || window.next_item == nullptr) return;
    if (list_row(context.style, {"next_item", next_item_text(context.style, window.course, *window.next_item), "▸"}))
        context.actions.emplace_back(OpenNextItem{});
}

void PracticeScreen::enter() {
    if (assignment_) practice_.open(*assignment_);
    practice_.apply(opening_);
    if (practice_.page() == PracticePage::Review) {
        const std::string student = practice_.teaching().reviewed_row().identity();
        if (!reviewed_student_) reviewed_student_ = student;
        if (reviewed_student_ != student) practice_.apply(ShowPractice{PracticePage::Marks});
    }
    if (question_) {
        practice_.resume(*question_);
    } else {
        memory_.wants_more_questions = is_finished();
    }
    if (practice_.page() == PracticePage::Assignment ||
        (task() != nullptr && task()->source == OpenExercise::Source::Assignment))
        assignment_ = *practice_.assignment();
}

std::optional<FileProblem> PracticeScreen::leave() {
    const auto* quiz = task() == nullptr ? nullptr : std::get_if<QuizPlayer>(&task()->player);
    if (quiz != nullptr) question_ = *quiz;
    return std::nullopt;
}

std::string PracticeScreen::title() const {
    // In the order of PracticePage.
    constexpr std::array kKeys{"",
                               "practice.assignment",
                               "",
                               "exam.title",
                               "teacher.editor",
                               "teacher.challenge",
                               "teacher.mark",
                               "review.title"};
    const Language& language = workspace().language();
    if (task() != nullptr) return exercise_title(task()->exercise, language.code, language.catalog);
    return practice_.page() == PracticePage::Home
               ? ""
               : std::string(language.catalog.get(kKeys[static_cast<std::size_t>(practice_.page())]));
}

ShareLink PracticeScreen::link() const {
    ShareLink link = Screen::link();
    if (item() != nullptr) link.page = item()->key();
    return link;
}

const CourseItem* PracticeScreen::item() const {
    if (const auto* question = std::get_if<OpenRandomQuestion>(&opening_)) {
        return workspace().course.find(
            item_key(kQuestionKind, lesson::kQuestionKinds[static_cast<std::size_t>(question->kind)]));
    }
    const auto* open = std::get_if<OpenTask>(&opening_);
    const std::vector<practice::Exercise>& shipped = practice_.shipped().exercises;
    if (open == nullptr || !open->is_shipped || open->index >= shipped.size()) return nullptr;
    return workspace().course.find(item_key(kChallengeKind, shipped[open->index].id));
}

bool PracticeScreen::is_finished() const {
    if (task() == nullptr) return false;
    if (const auto* random = std::get_if<OpenRandomQuestion>(&opening_))
        return practice_.random_score(random->kind).is_complete();
    const auto* quiz = std::get_if<QuizPlayer>(&task()->player);
    return quiz != nullptr ? quiz->right_count() == quiz->count()
                           : std::get<ChallengePlayer>(task()->player).is_finished();
}

const Topic* PracticeScreen::topic() const {
    const auto* show = std::get_if<ShowPractice>(&opening_);
    return show != nullptr && show->page == PracticePage::Home ? workspace().course.topic("challenges") : nullptr;
}

bool PracticeScreen::apply(const Action& action, Actions& consequences) {
    if (const auto* position = action.get_if<ReviewWork>();
        position != nullptr && practice_.page() == PracticePage::Review) {
        opening_ = *position;
        memory_.challenge = {};
        practice_.apply(opening_);
        return true;
    }
    note_key(memory_.keys, action);
    if (action.is<LessonBack>() && task() != nullptr && !is_finished() &&
        std::holds_alternative<ChallengePlayer>(task()->player))
        consequences.emplace_back(UndoAnswer{});
    if (action.get_if<ContinueTask>() == nullptr || task() == nullptr) return false;
    if (!practice_.continue_task()) consequences.push_back(item() != nullptr ? Action(OpenNextItem{}) : GoBack{});
    memory_.challenge = {};
    if (auto* open = std::get_if<OpenTask>(&opening_)) open->index = practice_.task().index;
    return true;
}

ScreenLayout PracticeScreen::draw(const Style& style, const WindowContext& window, Actions& actions) {
    const PracticeContext context{style, practice_, memory_, actions, window, is_finished()};
    push_task_spacing(style);
    switch (context.practice.page()) {
        case PracticePage::Home: draw_column(style, "###home", kPageWidth, [&] { home_page(context); }); break;
        case PracticePage::Assignment:
            draw_column(style, "###assignment", kAssignmentWidth, [&] { assignment_page(context); });
            break;
        case PracticePage::NewAssignment:
            draw_column(style, "###new_assignment", kPageWidth, [&] { editor_page(context); });
            break;
        case PracticePage::Marks: draw_column(style, "###marks", kPageWidth, [&] { marks_page(context); }); break;
        case PracticePage::Review: review_page(context); break;
        case PracticePage::Logs: logs_page(context); break;
        case PracticePage::NewChallenge: new_challenge_page(context); break;
        case PracticePage::Task:
            claim_remote_keys();
            std::visit(raft::Overloaded{[&](const ChallengePlayer& player) { challenge_page(context, player); },
                                        [&](const QuizPlayer& player) { quiz_page(context, player); }},
                       context.practice.task().player);
            break;
    }
    ImGui::PopStyleVar();
    memory_.keys = {};
    return {};
}

} // namespace app
