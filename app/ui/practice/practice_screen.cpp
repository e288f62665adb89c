#include "app/ui/practice/practice_screen.h"

#include <imgui.h>

#include <algorithm>
#include <cmath>

#include "app/text/practice_text.h"
#include "app/ui/shared/widgets.h"

namespace app {
namespace {

// In em.
constexpr float kHomeWidth = 74;
constexpr float kAssignmentWidth = 38;
constexpr float kMinColumnWidth = 15.5F;

std::string heading_of(const PracticeContext& context) {
    const Practice& practice = context.practice;
    const render::Catalog& catalog = context.style.catalog;
    switch (practice.page()) {
        case PracticePage::Home: return std::string(catalog.get("practice.title"));
        case PracticePage::Assignment: return std::string(catalog.get("practice.assignment"));
        case PracticePage::Logs: return std::string(catalog.get("exam.title"));
        case PracticePage::NewAssignment: return std::string(catalog.get("teacher.assignment"));
        case PracticePage::NewChallenge: return std::string(catalog.get("teacher.challenge"));
        case PracticePage::Marks: return std::string(catalog.get("teacher.mark"));
        case PracticePage::Task: break;
    }
    const OpenExercise& task = practice.task();
    if (is_stacked(context.style)) return exercise_title(task.exercise, context.style.language, catalog);
    if (task.source == OpenExercise::Source::Random) return std::string(catalog.get("practice.random"));
    const practice::Assignment& assignment =
        task.source == OpenExercise::Source::Shipped ? practice.shipped() : *practice.assignment();
    return catalog.fill("practice.position",
                        {{"chapter", lesson::strip_markup(context.text(task.exercise.chapter_title))},
                         {"number", std::to_string(task.index + 1)},
                         {"count", std::to_string(assignment.exercises.size())}});
}

void top_bar(const PracticeContext& context) {
    const Style& style = context.style;
    const float padding = std::round(style.em * (style.touch_size > 0 ? 0.15F : 0.5F));
    const float width = ImGui::GetWindowWidth();
    const float height = ImGui::GetFrameHeight() + 2 * padding;
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    draw.AddRectFilled({0, 0}, {width, height}, to_u32(style.theme.border));
    draw.AddRectFilled({0, 0}, {width, height - 1}, to_u32(style.theme.surface));

    const bool is_home = context.practice.page() == PracticePage::Home;
    const std::string back =
        "← " + style.imgui_label(is_home ? "practice.to_cluster" : "practice.back", "practice_back");
    ImGui::SetCursorPos({padding, padding});
    if (flat_button(style, back.c_str())) context.actions.emplace_back(PracticeBack{});
    const std::string language = style.languages.abbreviations() + "###language";
    const float right = width - padding - button_width(style, language);
    ImGui::SameLine();
    ImGui::AlignTextToFramePadding();
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        text_colored(ellipsize(heading_of(context), right - ImGui::GetCursorPosX()), style.theme.text);
    }
    ImGui::SetCursorPos({right, padding});
    if (flat_button(style, language.c_str())) context.actions.emplace_back(SwitchLanguage{});
    ImGui::SetCursorPos({0, height});
}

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
    if (is_finished && challenge != nullptr && finished->second <= challenge->par)
        row.remark = style.text("practice.at_par");
    if (is_finished && challenge == nullptr && assignment.is_homework) row.remark = style.text("practice.answered");
    if (list_row(style, row)) context.actions.emplace_back(OpenTask{index, &assignment == &context.practice.shipped()});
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
    const practice::Assignment& shipped = context.practice.shipped();
    const Work& work = context.practice.work_on(shipped);
    const auto next = std::ranges::find_if(
        shipped.exercises, [&](const practice::Exercise& exercise) { return !work.finished.contains(exercise.id); });
    const auto index = static_cast<std::size_t>(next - shipped.exercises.begin());
    action_button(context,
                  {.key = index == 0 ? "practice.first" : "practice.next_open",
                   .is_enabled = next != shipped.exercises.end(),
                   .is_primary = true,
                   .begins_row = true},
                  OpenTask{index});
    action_button(context, {"exam.title"}, ShowPractice{PracticePage::Logs});
    if (context.practice.assignment() != nullptr)
        action_button(context, {"practice.open_assignment"}, ShowPractice{PracticePage::Assignment});
    ImGui::SameLine();
    if (const std::string progress = progress_text(context, shipped);
        text_width(progress) < ImGui::GetContentRegionAvail().x) {
        text_colored(progress, style.theme.muted_text);
    } else {
        ImGui::NewLine();
    }
    chapter_columns(context, shipped, [&](std::size_t task) { task_row(context, shipped, task); });

    section_heading(style, style.text("practice.random"));
    for (std::size_t kind = 0; kind < lesson::kQuestionKinds.size(); ++kind) {
        const std::string key = "quiz.kind_" + std::string(lesson::kQuestionKinds[kind]);
        action_button(context, {.key = key, .begins_row = kind == 0},
                      OpenRandomQuestion{static_cast<lesson::QuestionKind>(kind)});
    }
    section_heading(style, style.text("teacher.title"));
    action_button(context, {.key = "teacher.assignment", .begins_row = true},
                  ShowPractice{PracticePage::NewAssignment});
    action_button(context, {"teacher.challenge", context.can_simulate}, ShowPractice{PracticePage::NewChallenge});
    action_button(context, {"teacher.mark"}, ShowPractice{PracticePage::Marks});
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

void chapter_columns(const PracticeContext& context, const practice::Assignment& assignment,
                     const std::function<void(std::size_t)>& row) {
    const auto fitting = static_cast<int>(ImGui::GetContentRegionAvail().x / (kMinColumnWidth * context.style.em));
    const int columns = fitting >= 4 ? 4 : std::clamp(fitting, 1, 2);
    if (!ImGui::BeginTable("###chapters", columns, ImGuiTableFlags_SizingStretchSame)) return;
    for (std::size_t index = 0; index < assignment.exercises.size(); ++index) {
        const lesson::Texts& chapter = assignment.exercises[index].chapter_title;
        if (index == 0 || chapter != assignment.exercises[index - 1].chapter_title) {
            ImGui::TableNextColumn();
            section_heading(context.style, context.text(chapter));
        }
        row(index);
    }
    ImGui::EndTable();
}

void practice_screen(const PracticeContext& context) {
    const Style& style = context.style;
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing,
                        {std::round(style.em * 0.45F), std::round(style.em * (is_stacked(style) ? 0.3F : 0.5F))});
    top_bar(context);
    switch (context.practice.page()) {
        case PracticePage::Home: draw_column(style, "###home", kHomeWidth, [&] { home_page(context); }); break;
        case PracticePage::Assignment:
            draw_column(style, "###assignment", kAssignmentWidth, [&] { assignment_page(context); });
            break;
        case PracticePage::NewAssignment:
            draw_column(style, "###new_assignment", kHomeWidth, [&] { new_assignment_page(context); });
            break;
        case PracticePage::Marks: draw_column(style, "###marks", kHomeWidth, [&] { marks_page(context); }); break;
        case PracticePage::Logs: logs_page(context); break;
        case PracticePage::NewChallenge: new_challenge_page(context); break;
        case PracticePage::Task:
            std::visit(raft::Overloaded{[&](const ChallengePlayer& player) { challenge_page(context, player); },
                                        [&](const QuizPlayer& player) { quiz_page(context, player); }},
                       context.practice.task().player);
            break;
    }
    ImGui::PopStyleVar();
}

} // namespace app
