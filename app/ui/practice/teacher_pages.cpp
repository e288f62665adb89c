// The pages on which a teacher makes an assignment or a challenge, and marks what students have handed in.
#include <imgui.h>

#include <algorithm>
#include <cmath>
#include <numeric>

#include "app/practice/worksheet.h"
#include "app/text/practice_text.h"
#include "app/ui/practice/practice_screen.h"
#include "app/ui/shared/rich_text.h"
#include "app/ui/shared/widgets.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

using What = ExportPractice::What;

constexpr int kMaxQuestionsOfKind = 9;

// Draws "− 3 +" and the label.
void stepper(const Style& style, std::string_view key, int& value, int min, int max) {
    const std::string id(key);
    const auto button = [&](const std::string& label, int change) {
        ImGui::BeginDisabled(value + change < min || value + change > max);
        if (segment_button(style, label + id, false)) value += change;
        ImGui::EndDisabled();
        ImGui::SameLine();
    };
    ImGui::PushItemFlag(ImGuiItemFlags_ButtonRepeat, true);
    button("−###fewer_", -1);
    const float after_number = ImGui::GetCursorPosX() + text_width("000");
    const std::string number = std::to_string(value);
    ImGui::SetCursorPosX(after_number - std::round((text_width("000") + text_width(number)) / 2 + style.em * 0.2F));
    text_colored(number, style.theme.text);
    ImGui::SameLine();
    ImGui::SetCursorPosX(after_number);
    button("+###more_", +1);
    ImGui::PopItemFlag();
    text_colored(ellipsize(style.text(key), ImGui::GetContentRegionAvail().x), style.theme.text);
}

void draft_buttons(const PracticeContext& context, bool is_ready) {
    action_button(context, {.key = "teacher.save", .is_enabled = is_ready, .is_primary = true, .begins_row = true},
                  ExportPractice{What::Draft});
    if (context.window.can_share)
        action_button(context, {"teacher.share", is_ready}, ExportPractice{What::Draft, ExportPractice::To::Link});
    action_button(context, {"teacher.try", is_ready}, TryDraft{});
}

// --- A challenge ---

void draw_status(const PracticeContext& context, const ChallengeMaker& maker) {
    using enum ChallengeMaker::Status;
    const Style& style = context.style;
    // In the order of ChallengeMaker::Status.
    constexpr std::array kKeys{"teacher.unsuitable", "teacher.already_reached", "practice.searching", "teacher.no_way",
                               "teacher.ready"};
    const ChallengeMaker::Status status = maker.status();
    tinted_box(
        style,
        status == Ready       ? style.theme.leader
        : status == Searching ? style.theme.accent
                              : style.theme.trouble,
        [&] {
            prose(style,
                  style.catalog.fill(kKeys[static_cast<std::size_t>(status)], {{"par", std::to_string(maker.par())}}),
                  style.theme.text);
            if (status == Searching) ImGui::ProgressBar(maker.progress(), {-1, std::round(style.em * 0.4F)}, "");
        });
}

void challenge_form(const PracticeContext& context, const ChallengeMaker& maker) {
    const Style& style = context.style;
    ChallengeDraft draft = maker.draft();
    prose(style, style.text("teacher.challenge_about"), style.theme.muted_text, kSmall);
    if (auto title = text_field("###title", style.text("teacher.name"), draft.title)) draft.title = std::move(*title);
    section_heading(style, style.text("practice.goal"));
    if (begin_combo(style, "###goal", context.text(maker.goals()[draft.goal].text).c_str(),
                    ImGui::GetContentRegionAvail().x)) {
        for (std::size_t i = 0; i < maker.goals().size(); ++i) {
            if (ImGui::Selectable((context.text(maker.goals()[i].text) + "###goal" + std::to_string(i)).c_str(),
                                  i == draft.goal))
                draft.goal = i;
        }
        end_combo();
    }
    draw_status(context, maker);
    section_heading(style, style.text("teacher.allowed"));
    for (const auto& [name, is_allowed] : lesson::kMoveKeys) {
        const std::string key = "teacher.allow_" + std::string(name);
        checkbox(style, style.imgui_label(key, key).c_str(), &(draft.moves.*is_allowed));
    }
    if (draft != maker.draft()) context.actions.emplace_back(draft);
}

// --- Marks ---

void marks_table(const PracticeContext& context) {
    const Style& style = context.style;
    const std::vector<practice::Exercise>& exercises = context.practice.assignment()->exercises;
    constexpr std::size_t kMaxTaskColumns = 60; // the file has all
    const std::size_t tasks = std::min(exercises.size(), kMaxTaskColumns);
    const TextStyle text_style(style, kSmall);
    constexpr ImGuiTableFlags kFlags = ImGuiTableFlags_ScrollX | ImGuiTableFlags_ScrollY |
                                       ImGuiTableFlags_BordersInnerH | ImGuiTableFlags_SizingFixedFit;
    if (!ImGui::BeginTable("###rows", static_cast<int>(tasks) + 3, kFlags,
                           {0, std::max(style.em * 8, ImGui::GetContentRegionAvail().y)}))
        return;
    ImGui::TableSetupScrollFreeze(1, 1);
    const auto cell = [](std::string_view text, render::Color color) {
        ImGui::TableNextColumn();
        text_colored(text, color);
    };
    cell(style.text("marks.student"), style.theme.muted_text);
    cell(style.catalog.fill("marks.total_of", {{"count", std::to_string(exercises.size())}}), style.theme.muted_text);
    for (std::size_t i = 0; i < tasks; ++i) {
        cell(std::to_string(i + 1) + ".    ", style.theme.muted_text);
        item_tooltip(style, exercise_title(exercises[i], style.language, style.catalog));
    }
    cell(style.text("marks.note"), style.theme.muted_text);
    for (const practice::MarkRow& row : context.practice.marks()) {
        cell(ellipsize(file::printable(row.student.empty() ? row.file : row.student, 200), style.em * 14),
             style.theme.text);
        item_tooltip(style, row.file);
        cell(row.percents.empty() ? "" : points_text(total_percent(row)), style.theme.text);
        for (std::size_t i = 0; i < tasks; ++i)
            cell(row.percents.empty() ? "" : points_text(row.percents[i]), style.theme.muted_text);
        cell(status_text(row, style.catalog), style.theme.trouble_text);
    }
    ImGui::EndTable();
}

} // namespace

void new_assignment_page(const PracticeContext& context) {
    const Style& style = context.style;
    const practice::Assignment& shipped = context.practice.shipped();
    AssignmentDraft draft = context.practice.assignment_draft();
    const int questions = std::accumulate(draft.questions.begin(), draft.questions.end(), 0);
    prose(style, style.text("teacher.assignment_about"), style.theme.muted_text, kSmall);
    if (draft.title.empty() && ImGui::IsWindowAppearing() && style.touch_size <= 0) ImGui::SetKeyboardFocusHere();
    if (auto title = text_field("###title", style.text("teacher.needs_title"), draft.title))
        draft.title = std::move(*title);
    // The title tells this week's hand-ins from last week's.
    const bool has_title = !file::normalize_text(draft.title).empty();
    draft_buttons(context, has_title && (questions > 0 || !draft.challenges.empty()));

    section_heading(style, style.text("teacher.questions"));
    const auto columns = static_cast<int>(std::clamp(ImGui::GetContentRegionAvail().x / (style.em * 24), 1.0F, 3.0F));
    if (ImGui::BeginTable("###questions", columns, ImGuiTableFlags_SizingStretchSame)) {
        for (std::size_t kind = 0; kind < draft.questions.size(); ++kind) {
            ImGui::TableNextColumn();
            stepper(style, "quiz.kind_" + std::string(lesson::kQuestionKinds[kind]), draft.questions[kind], 0,
                    kMaxQuestionsOfKind);
        }
        ImGui::EndTable();
    }
    bool has_paper_task = questions > 0;
    challenge_columns(context, [&](std::size_t index) {
        const practice::Exercise& exercise = shipped.exercises[index];
        const bool is_chosen = draft.challenges.contains(index);
        has_paper_task |= is_chosen && !std::holds_alternative<lesson::Challenge>(exercise.task.what);
        const ListRow row{.id = "choose_" + exercise.id,
                          .text = exercise_title(exercise, style.language, style.catalog),
                          .mark = is_chosen ? CheckMark::Done : CheckMark::Open};
        if (list_row(style, row) && draft.challenges.erase(index) == 0) draft.challenges.insert(index);
    });
    section_heading(style, style.text("teacher.paper"));
    stepper(style, "teacher.variants", draft.worksheets, 1, kMaxWorksheets);
    action_button(context, {"teacher.worksheets", has_title && has_paper_task}, ExportPractice{What::Worksheets});
    action_button(context, {"teacher.key", has_title && has_paper_task}, ExportPractice{What::Key});
    if (draft != context.practice.assignment_draft()) context.actions.emplace_back(draft);
}

void new_challenge_page(const PracticeContext& context) {
    const ChallengeMaker& maker = context.practice.challenge_maker();
    const auto picture = [&] {
        render::View view = plain_view(context.style);
        view.visible = {.values = false, .rings = false, .clients = false, .client_column = false};
        const ImVec2 space = ImGui::GetContentRegionAvail();
        scene_item(context.style,
                   render::stage_scene(maker.world(), view, {0, 0, space.x, space.y}, context.memory.node_positions));
    };
    draw_panes(context.style, "new_challenge",
               {picture, [&] { challenge_form(context, maker); },
                [&] { draft_buttons(context, maker.status() == ChallengeMaker::Status::Ready); },
                ImGui::GetIO().DisplaySize.y * 0.35F});
}

void marks_page(const PracticeContext& context) {
    const Style& style = context.style;
    const Practice& practice = context.practice;
    const practice::Assignment* assignment = practice.assignment();
    check_mark(style, assignment == nullptr ? CheckMark::Open : CheckMark::Done);
    text_wrapped(assignment == nullptr
                     ? std::string(style.text("marks.needs_assignment"))
                     : style.catalog.fill("marks.assignment", {{"title", context.text(assignment->title)}}),
                 style.theme.text);
    check_mark(style, practice.submission_count() == 0 ? CheckMark::Open : CheckMark::Done);
    text_wrapped(style.catalog.fill(practice.submission_count() == 0 ? "marks.needs_files" : "marks.files",
                                    {{"count", std::to_string(practice.submission_count())}}),
                 style.theme.text);
    action_button(
        context, {.key = "marks.save", .is_enabled = !practice.marks().empty(), .is_primary = true, .begins_row = true},
        ExportPractice{What::Marks});
    action_button(context, {"marks.add"}, ShowDialog{Dialog::Open});
    action_button(context, {"marks.paste"}, PasteRun{});
    action_button(context, {"marks.clear", practice.submission_count() > 0}, ClearHandIns{});
    if (!practice.marks().empty() && !practice.is_busy()) marks_table(context);
}

} // namespace app
