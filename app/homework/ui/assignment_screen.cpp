// The page of an assignment, on which a student signs in, chooses tasks and hands in.
#include <imgui.h>

#include <algorithm>

#include "app/framework/ui/cards.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/practice/practice_text.h"
#include "app/practice/ui/practice_screen.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

void task_row(const PracticeContext& context, const practice::Assignment& assignment, std::size_t index) {
    const Style& style = context.style;
    const practice::Exercise& exercise = assignment.exercises[index];
    const Work& work = context.practice.work_on(assignment);
    const auto finished = work.finished.find(exercise.id);
    const auto* challenge = std::get_if<lesson::Challenge>(&exercise.task.what);
    const bool is_finished = finished != work.finished.end();
    ListRow row{.id = "task_" + exercise.id,
                .text = numbered_title(assignment, index, style.languages.get(style.language)),
                .mark = is_finished ? CheckMark::Done : CheckMark::Open};
    if (is_finished && challenge != nullptr && !assignment.is_homework)
        row.remark = stars_text(work.rating_of(exercise));
    const auto is_weighted = [](const practice::Exercise& other) { return other.points != 1; };
    if (is_finished && challenge == nullptr && assignment.is_homework) row.remark = style.text("practice.answered");
    if (!is_finished && work.answers.contains(exercise.id) && !work.answers.at(exercise.id).empty())
        row.remark = style.text("practice.begun");
    if (assignment.is_homework && std::ranges::any_of(assignment.exercises, is_weighted))
        row.remark += (row.remark.empty() ? "" : " · ") + worth_text(exercise.points, style.catalog);
    if (list_row(style, row)) context.actions.emplace_back(OpenTask{index, false});
}

void sign_in_form(const PracticeContext& context, lesson::SignIn kind) {
    const Style& style = context.style;
    const std::string key = "practice.sign_in_" + std::string(lesson::kSignInNames[static_cast<std::size_t>(kind)]);
    std::string& name = context.memory.typed_name;
    section_heading(style, style.text(key));
    if (ImGui::IsWindowAppearing() && style.touch_size <= 0) ImGui::SetKeyboardFocusHere();
    if (auto typed = text_field("###student", style.text(key), name)) name = std::move(*typed);
    const bool is_entered = ImGui::IsItemDeactivated() && enter_pressed();
    const std::string plain = practice::normalized_student(name);
    const bool lacks_digit =
        kind == lesson::SignIn::Number && !plain.empty() && plain.find_first_of("0123456789") == std::string::npos;
    const char* problem = name.size() > practice::kMaxNameBytes ? "practice.name_too_long"
                          : lacks_digit                         ? "practice.not_a_number"
                                                                : nullptr;
    prose(style, style.text(problem == nullptr ? "practice.name_first" : problem),
          problem == nullptr ? style.theme.text : style.theme.trouble_text, kSmall);
    const bool is_valid = !plain.empty() && problem == nullptr;
    if (page_button(context,
                    {.key = "practice.begin", .is_enabled = is_valid, .is_primary = true, .begins_row = true}) ||
        (is_entered && is_valid))
        context.actions.emplace_back(SetStudent{std::exchange(name, {})});
    action_button(context, {"practice.resume"}, ShowDialog{Dialog::Open});
}

void conflict_question(const PracticeContext& context) {
    const Style& style = context.style;
    tinted_box(style, style.theme.candidate, [&] {
        prose(style,
              style.catalog.fill("practice.conflicts", {{"count", std::to_string(context.practice.conflict_count())}}),
              style.theme.text);
        action_button(context, {.key = "practice.keep_own", .is_primary = true, .begins_row = true, .choice = 0},
                      ResolveConflicts{false});
        action_button(context, {.key = "practice.take_opened", .is_primary = true, .choice = 1},
                      ResolveConflicts{true});
    });
}

// Safari deletes a site's storage after seven days without a visit, even if the page has asked it not to.
void backup_reminder(const PracticeContext& context) {
    const Style& style = context.style;
    tinted_box(style, style.theme.candidate, [&] {
        prose(style, style.text("practice.backup_about"), style.theme.text, kSmall);
        action_button(context, {.key = "practice.backup", .is_primary = true, .begins_row = true},
                      ExportPractice{ExportPractice::What::HandIn, ExportPractice::To::File});
    });
}

void hand_in_section(const PracticeContext& context) {
    using To = ExportPractice::To;
    const Style& style = context.style;
    const std::size_t open = context.practice.open_task_count();
    std::optional<To>& wanted = context.memory.unconfirmed_hand_in;
    section_heading(style, style.text("practice.hand_in"));
    bool is_confirmed = open == 0;
    // The question takes the place of the buttons, so that it is in view.
    if (wanted && !is_confirmed) {
        prose(style, style.catalog.fill("practice.still_open", {{"count", std::to_string(open)}}),
              style.theme.trouble_text, kSmall);
        if (page_button(context, {.key = "practice.keep_working", .is_primary = true, .begins_row = true}))
            wanted.reset();
        is_confirmed = page_button(context, {"practice.hand_in_anyway"});
    } else {
        wanted.reset();
        prose(style, style.text("practice.hand_in_about"), style.theme.text, kSmall);
        if (page_button(context, {.key = "practice.save_answers", .is_primary = true, .begins_row = true}))
            wanted = To::File;
        if (page_button(context, {"practice.copy_answers"})) wanted = To::Clipboard;
    }
    if (wanted && is_confirmed) {
        context.actions.emplace_back(
            ExportPractice{ExportPractice::What::HandIn, *std::exchange(wanted, std::nullopt)});
    }
}

} // namespace

void assignment_page(const PracticeContext& context) {
    const Style& style = context.style;
    const practice::Assignment& assignment = *context.practice.assignment();
    title_text(style, lesson::strip_markup(context.text(assignment.title)));
    const std::string instructions = context.text(assignment.instructions);
    for (const std::string_view line : file::split_at(instructions, '\n'))
        prose(style, line, style.theme.text);
    if (context.practice.needs_student()) {
        context.memory.unconfirmed_hand_in.reset();
        return sign_in_form(context, assignment.settings.sign_in);
    }
    if (assignment.is_homework) {
        ImGui::AlignTextToFramePadding();
        text_colored(ellipsize(file::printable(context.practice.student()), ImGui::GetContentRegionAvail().x),
                     style.theme.text);
        action_button(context, {"practice.sign_out"}, SetStudent{});
        if (context.practice.conflict_count() > 0) conflict_question(context);
        if (context.window.is_in_browser) backup_reminder(context);
    }
    const std::size_t count = assignment.exercises.size();
    section_heading(
        style, style.text("practice.tasks"),
        style.catalog.fill("practice.done", {{"done", std::to_string(count - context.practice.open_task_count())},
                                             {"count", std::to_string(count)}}));
    for (std::size_t index = 0; index < count; ++index)
        task_row(context, assignment, index);
    if (assignment.is_homework) hand_in_section(context);
}

} // namespace app
