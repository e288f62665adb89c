#include "app/ui/practice/practice_screen.h"

#include <imgui.h>

#include <algorithm>
#include <cmath>

#include "app/text/practice_text.h"
#include "app/ui/shared/cards.h"
#include "app/ui/shared/widgets.h"

namespace app {
namespace {

// In em.
constexpr float kAssignmentWidth = 38;
constexpr float kMinColumnWidth = 15.5F;

void task_row(const PracticeContext& context, const practice::Assignment& assignment, std::size_t index) {
    const Style& style = context.style;
    const practice::Exercise& exercise = assignment.exercises[index];
    const Work& work = context.practice.work_on(assignment);
    const auto finished = work.finished.find(exercise.id);
    const auto* challenge = std::get_if<lesson::Challenge>(&exercise.task.what);
    const bool is_finished = finished != work.finished.end();
    ListRow row{.id = "task_" + exercise.id,
                .text = exercise_title(exercise, style.language, style.catalog),
                .mark = is_finished ? CheckMark::Done : CheckMark::Open};
    if (is_finished && challenge != nullptr && !assignment.is_homework)
        row.remark = stars_text(work.rating_of(exercise));
    if (is_finished && challenge == nullptr && assignment.is_homework) row.remark = style.text("practice.answered");
    if (list_row(style, row)) context.actions.emplace_back(OpenTask{index, false});
}

std::string progress_text(const PracticeContext& context, const practice::Assignment& assignment) {
    const Work& work = context.practice.work_on(assignment);
    const auto count = std::ranges::count_if(
        assignment.exercises, [&](const practice::Exercise& exercise) { return work.finished.contains(exercise.id); });
    return context.style.catalog.fill(
        "practice.done", {{"done", std::to_string(count)}, {"count", std::to_string(assignment.exercises.size())}});
}

void home_page(const PracticeContext& context) {
    const Style& style = context.style;
    page_heading(style, "place.practice");
    const Course& course = context.window.course;
    const Topic* topic = course.topic("challenges");
    std::vector<const CourseItem*> tasks = topic == nullptr ? std::vector<const CourseItem*>() : topic->items();
    std::erase_if(tasks, [](const CourseItem* item) { return item->kind != ItemKind::Challenge; });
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
    topic_sections(style, course, topic, context.actions);
}

void assignment_page(const PracticeContext& context) {
    const Style& style = context.style;
    const practice::Assignment& assignment = *context.practice.assignment();
    title_text(style, lesson::strip_markup(context.text(assignment.title)));
    if (assignment.is_homework) {
        prose(style, style.text("practice.name_first"), style.theme.text);
        if (context.practice.needs_student() && ImGui::IsWindowAppearing() && style.touch_size <= 0)
            ImGui::SetKeyboardFocusHere();
        auto name = text_field("###student", style.text("practice.name"), context.practice.student());
        if (name && name->size() <= practice::kMaxNameBytes) context.actions.emplace_back(SetStudent{std::move(*name)});
        if (context.practice.needs_student()) return;
    }
    section_heading(style, style.text("practice.tasks"), progress_text(context, assignment));
    for (std::size_t index = 0; index < assignment.exercises.size(); ++index)
        task_row(context, assignment, index);
    if (!assignment.is_homework) return;
    section_heading(style, style.text("practice.hand_in"));
    prose(style, style.text("practice.hand_in_about"), style.theme.text, kSmall);
    action_button(context, {.key = "practice.save_answers", .is_primary = true, .begins_row = true},
                  ExportPractice{ExportPractice::What::HandIn});
    action_button(context, {"practice.copy_answers"},
                  ExportPractice{ExportPractice::What::HandIn, ExportPractice::To::Clipboard});
}

} // namespace

void challenge_columns(const PracticeContext& context, const std::function<void(std::size_t)>& row) {
    const Course& course = context.window.course;
    const Topic* topic = course.topic("challenges");
    const auto fitting = static_cast<int>(ImGui::GetContentRegionAvail().x / (kMinColumnWidth * context.style.em));
    const int columns = fitting >= 4 ? 4 : std::clamp(fitting, 1, 2);
    if (topic == nullptr || !ImGui::BeginTable("###chapters", columns, ImGuiTableFlags_SizingStretchSame)) return;
    for (const Topic::Section& section : topic->sections) {
        bool has_heading = false;
        for (const CourseItem* item : section.items) {
            if (course.exercise(*item) == nullptr) continue;
            if (!std::exchange(has_heading, true)) {
                ImGui::TableNextColumn();
                section_heading(context.style, context.text(section.title));
            }
            row(static_cast<std::size_t>(course.exercise(*item) - context.practice.shipped().exercises.data()));
        }
    }
    ImGui::EndTable();
}

void action_button(const PracticeContext& context, const ActionButton& button, const Action& action) {
    const std::string label = context.style.imgui_label(button.key, button.key);
    if (!button.begins_row) continue_row(context.style, label);
    ImGui::BeginDisabled(!button.is_enabled);
    const bool is_pressed = button.is_primary && button.is_enabled
                                ? primary_button(context.style, label.c_str())
                                : ImGui::Button(label.c_str(), {button_width(context.style, label), 0});
    ImGui::EndDisabled();
    if (is_pressed) context.actions.push_back(action);
}

void next_item_row(const PracticeContext& context, bool is_over) {
    const PanelContext& window = context.window;
    if (!is_over || window.next_item == nullptr) return;
    if (list_row(context.style, {"next_item", next_item_text(context.style, window.course, *window.next_item), "▸"}))
        context.actions.emplace_back(OpenNextItem{});
}

void PracticeScreen::enter() {
    if (assignment_) practice_.open(*assignment_);
    practice_.apply(opening_, workspace().language());
    if (question_) practice_.resume(*question_);
    if (practice_.page() == PracticePage::Assignment || (task() != nullptr && item() == nullptr))
        assignment_ = *practice_.assignment();
}

std::optional<FileProblem> PracticeScreen::leave() {
    const auto* quiz = task() == nullptr ? nullptr : std::get_if<QuizPlayer>(&task()->player);
    if (quiz != nullptr) question_ = *quiz;
    return std::nullopt;
}

std::string PracticeScreen::title() const {
    // In the order of PracticePage.
    constexpr std::array kKeys{
        "", "practice.assignment", "", "exam.title", "teacher.assignment", "teacher.challenge", "teacher.mark"};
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
            item_key(ItemKind::Question, lesson::kQuestionKinds[static_cast<std::size_t>(question->kind)]));
    }
    const auto* open = std::get_if<OpenTask>(&opening_);
    const std::vector<practice::Exercise>& shipped = practice_.shipped().exercises;
    if (open == nullptr || !open->is_shipped || open->index >= shipped.size()) return nullptr;
    return workspace().course.find(item_key(ItemKind::Challenge, shipped[open->index].id));
}

bool PracticeScreen::is_finished() const {
    if (task() == nullptr) return false;
    const auto* quiz = std::get_if<QuizPlayer>(&task()->player);
    return quiz != nullptr ? quiz->right_count() == quiz->count()
                           : std::get<ChallengePlayer>(task()->player).is_finished();
}

const Topic* PracticeScreen::topic() const {
    const auto* show = std::get_if<ShowPractice>(&opening_);
    return show != nullptr && show->page == PracticePage::Home ? workspace().course.topic("challenges") : nullptr;
}

bool PracticeScreen::apply(const Action& action, Actions& consequences) {
    if (action.get_if<ContinueTask>() == nullptr || task() == nullptr) return false;
    if (!practice_.continue_task()) consequences.push_back(item() != nullptr ? Action(OpenNextItem{}) : GoBack{});
    memory_.challenge = {};
    if (auto* open = std::get_if<OpenTask>(&opening_)) open->index = practice_.task().index;
    return true;
}

ScreenLayout PracticeScreen::draw(const Style& style, const PanelContext& window, Actions& actions) {
    const PracticeContext context{style, practice_, memory_, actions, window};
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing,
                        {std::round(style.em * 0.45F), std::round(style.em * (is_stacked(style) ? 0.3F : 0.5F))});
    switch (context.practice.page()) {
        case PracticePage::Home: draw_column(style, "###home", kPageWidth, [&] { home_page(context); }); break;
        case PracticePage::Assignment:
            draw_column(style, "###assignment", kAssignmentWidth, [&] { assignment_page(context); });
            break;
        case PracticePage::NewAssignment:
            draw_column(style, "###new_assignment", kPageWidth, [&] { new_assignment_page(context); });
            break;
        case PracticePage::Marks: draw_column(style, "###marks", kPageWidth, [&] { marks_page(context); }); break;
        case PracticePage::Logs: logs_page(context); break;
        case PracticePage::NewChallenge: new_challenge_page(context); break;
        case PracticePage::Task:
            std::visit(raft::Overloaded{[&](const ChallengePlayer& player) { challenge_page(context, player); },
                                        [&](const QuizPlayer& player) { quiz_page(context, player); }},
                       context.practice.task().player);
            break;
    }
    ImGui::PopStyleVar();
    return {};
}

} // namespace app
