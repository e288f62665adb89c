#include "app/homework/ui/marks_tables.h"

#include <imgui.h>

#include <algorithm>
#include <cmath>
#include <numeric>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/homework/assignment/student_names.h"
#include "app/homework/review.h"
#include "app/practice/practice_text.h"
#include "app/practice/ui/quiz_widgets.h"
#include "raft/core/join.h"

namespace app {
namespace {

constexpr std::size_t kMaxTaskColumns = 60; // the saved files have all tasks
constexpr int kColumnsBeforeTasks = 3;      // the student, the total and the note

std::size_t first_task_not_right(const HandInRow& row) {
    for (std::size_t task = 0; task < row.tasks.size(); ++task) {
        if (row.tasks[task].outcome != TaskOutcome::Right) return task;
    }
    return 0;
}

std::string mark_cell_text(const Exercise& exercise, const TaskMark& mark) {
    if (exercise.points == 0) return "·";
    if (mark.outcome == TaskOutcome::Unanswered) return "–";
    if (mark.outcome == TaskOutcome::Changed) return "?";
    return points_text(points_of(exercise, mark));
}

class MarksTables {
  public:
    MarksTables(const PageContext& context, const Marking& marking, MarksTablesState& state)
        : context_(context),
          style_(context.style),
          marking_(marking),
          assignment_(*marking.assignment()),
          state_(state) {}

    void draw() const {
        constexpr float kMinWidthForBoth = 56; // em
        if (ImGui::GetContentRegionAvail().x >= style_.em * kMinWidthForBoth) {
            return draw_side_by_side(
                style_, 0.28F, [this] { draw_tasks(); }, [this] { draw_students(); });
        }
        bool& shows_tasks = state_.shows_task_bars;
        if (segment_button(style_, style_.imgui_label("marks.students", "students"), !shows_tasks)) shows_tasks = false;
        ImGui::SameLine();
        if (segment_button(style_, style_.imgui_label("practice.tasks", "tasks"), shows_tasks)) shows_tasks = true;
        if (shows_tasks) {
            draw_tasks();
        } else {
            draw_students();
        }
    }

  private:
    // --- Tasks ---

    render::Color bar_color(TaskOutcome outcome) const {
        const render::Theme& theme = style_.theme;
        switch (outcome) {
            case TaskOutcome::Right: return theme.leader;
            case TaskOutcome::Partial: return theme.candidate;
            case TaskOutcome::Wrong:
            case TaskOutcome::Illegal: return theme.trouble;
            case TaskOutcome::Unanswered: return theme.link;
            case TaskOutcome::Changed: return theme.client;
        }
        return theme.link;
    }

    void draw_tasks() const {
        const TextStyle text_style(style_, kSmall);
        for (const TaskOutcome outcome :
             {TaskOutcome::Right, TaskOutcome::Partial, TaskOutcome::Wrong, TaskOutcome::Unanswered}) {
            if (outcome != TaskOutcome::Right) continue_row(style_, outcome_text(outcome, style_.catalog));
            text_colored("●", bar_color(outcome));
            ImGui::SameLine(0, style_.em / 4);
            text_colored(outcome_text(outcome, style_.catalog), style_.theme.muted_text);
        }
        for (std::size_t task = 0; task < assignment_.exercises.size(); ++task)
            draw_task(task, marking_.results().tasks[task]);
    }

    std::string commonest_mistake_text(const TaskSummary& summary) const {
        if (summary.commonest_rows.empty()) return {};
        return style_.catalog.fill("marks.commonest", {{"answer", wrong_answer_text(summary.commonest, style_.catalog)},
                                                       {"count", std::to_string(summary.commonest_rows.size())}});
    }

    // Draws a segment for each outcome, whose width is its share of the `total`.
    void draw_outcome_bar(const TaskSummary& summary, std::size_t total, render::Rect bar) const {
        std::vector<std::string> counts;
        float left = bar.x;
        for (std::size_t i = 0; i < summary.outcomes.size(); ++i) {
            const auto outcome = static_cast<TaskOutcome>(i);
            const std::size_t count = summary.outcomes[i];
            if (count == 0) continue;
            const float right = left + bar.width * static_cast<float>(count) / static_cast<float>(total);
            ImGui::GetWindowDrawList()->AddRectFilled({std::round(left), bar.y}, {std::round(right) - 1, bar.bottom()},
                                                      to_u32(bar_color(outcome)), 2);
            left = right;
            counts.push_back(std::to_string(count) + ' ' + std::string(outcome_text(outcome, style_.catalog)));
        }
        // Only the bar has this tooltip, because the texts around it have those of the glossary.
        if (ImGui::IsMouseHoveringRect({bar.x, bar.y}, {bar.right(), bar.bottom()}))
            item_tooltip(style_, raft::join(counts, " · "));
    }

    // Draws the title, the bar and the commonest wrong answer. A click shows a student who gave that answer.
    void draw_task(std::size_t task, const TaskSummary& summary) const {
        const std::string mistake = commonest_mistake_text(summary);
        const ImVec2 corner = ImGui::GetCursorScreenPos();
        const float width = ImGui::GetContentRegionAvail().x;
        const render::Rect bar{corner.x, corner.y + ImGui::GetTextLineHeight() + 2, width,
                               std::round(style_.em * 0.45F)};
        const float mistake_top = bar.bottom() + 3;
        const float height = mistake_top - corner.y + (mistake.empty() ? 0 : wrapped_height(mistake, width));
        const bool is_pressed =
            ImGui::InvisibleButton(("###bar" + std::to_string(task)).c_str(),
                                   {width, std::max(height, style_.touch_size)}, ImGuiButtonFlags_EnableNav);
        if (!summary.commonest_rows.empty()) {
            if (is_pressed) context_.actions.emplace_back(ReviewWork{{}, summary.commonest_rows.front(), task});
            if (ImGui::IsItemHovered()) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        }

        const std::size_t total = std::accumulate(summary.outcomes.begin(), summary.outcomes.end(), std::size_t{0});
        const std::size_t right = summary.outcomes[static_cast<std::size_t>(TaskOutcome::Right)];
        draw_outcome_bar(summary, total, bar);
        std::string share =
            style_.catalog.fill("marks.right_of", {{"count", std::to_string(total)}, {"part", std::to_string(right)}});
        if (assignment_.exercises[task].points == 0) share = worth_text(0, style_.catalog);
        const std::string title = numbered_title(assignment_, task, context_.language());
        draw_wrapped(corner, width, ellipsize(title, width - text_width(share) - style_.em / 2), style_.theme.text);
        draw_wrapped({std::round(bar.right() - text_width(share)), corner.y}, width, share, style_.theme.muted_text);
        draw_wrapped({corner.x, mistake_top}, width, mistake, style_.theme.muted_text);
    }

    // --- Students ---

    std::vector<std::size_t> listed_rows() const {
        std::vector<std::size_t> listed = marking_.results().attention_first;
        const std::string wanted = folded_name(state_.searched_student);
        if (wanted.empty()) return listed;
        std::erase_if(listed, [&](std::size_t index) {
            return marking_.results().search_texts[index].find(wanted) == std::string::npos;
        });
        return listed;
    }

    void draw_students() const {
        const std::size_t attention = marking_.results().attention_count;
        prose(style_,
              style_.catalog.fill(attention > 0 ? "marks.attention" : "marks.click",
                                  {{"count", std::to_string(attention)}}),
              style_.theme.muted_text, kSmall);
        if (auto text = text_field("###search", style_.text("marks.search"), state_.searched_student))
            state_.searched_student = std::move(*text);
        const std::size_t tasks = std::min(assignment_.exercises.size(), kMaxTaskColumns);
        const TextStyle text_style(style_, kSmall);
        const ImVec2 space = ImGui::GetContentRegionAvail();
        ImGui::PushStyleVar(ImGuiStyleVar_CellPadding, {1, 1});
        constexpr ImGuiTableFlags kFlags = ImGuiTableFlags_ScrollX | ImGuiTableFlags_ScrollY |
                                           ImGuiTableFlags_BordersInnerH | ImGuiTableFlags_SizingFixedFit;
        if (ImGui::BeginTable("###rows", static_cast<int>(tasks) + kColumnsBeforeTasks, kFlags,
                              {0, std::max(style_.em * (is_stacked(style_) ? 24 : 10), space.y)})) {
            draw_header(tasks, space.x);
            const std::vector<std::size_t> listed = listed_rows();
            ImGuiListClipper clipper;
            clipper.Begin(static_cast<int>(listed.size()));
            while (clipper.Step()) {
                for (int i = clipper.DisplayStart; i < clipper.DisplayEnd; ++i)
                    draw_row(listed[static_cast<std::size_t>(i)], tasks);
            }
            ImGui::EndTable();
        }
        ImGui::PopStyleVar();
    }

    void draw_header(std::size_t tasks, float width) const {
        const std::string total =
            style_.catalog.fill("marks.total_of", {{"count", points_text(max_points(assignment_))}});
        const float task_width = std::max(std::round(text_width("0.00") + style_.em * 0.7F), style_.touch_size);
        const float total_width = std::round(text_width(total) + style_.em);
        const float rest = width - total_width - static_cast<float>(tasks) * (task_width + 2) - style_.em * 2;
        const float student_width = std::round(std::clamp(rest * 0.4F, style_.em * 9, style_.em * 18));
        const float note_width = std::round(std::clamp(rest - student_width, style_.em * 9, style_.em * 24));
        for (const float column : {student_width, total_width, note_width})
            ImGui::TableSetupColumn("", 0, column);
        for (std::size_t task = 0; task < tasks; ++task)
            ImGui::TableSetupColumn("", 0, task_width);
        ImGui::TableSetupScrollFreeze(1, 1);
        for (const std::string_view title :
             {style_.text("marks.student"), std::string_view(total), style_.text("marks.note")}) {
            ImGui::TableNextColumn();
            text_colored(title, style_.theme.muted_text);
        }
        for (std::size_t task = 0; task < tasks; ++task) {
            ImGui::TableNextColumn();
            const std::string number = std::to_string(task + 1) + '.';
            ImGui::SetCursorPosX(ImGui::GetCursorPosX() + std::round((task_width - text_width(number)) / 2));
            text_colored(number, style_.theme.muted_text);
            item_tooltip(style_, numbered_title(assignment_, task, context_.language()));
        }
    }

    // Draws a cell that opens `target` when it is clicked. If the cell has a fill, its text is centered.
    void draw_cell(const std::string& id, ReviewWork target, std::string_view text, render::Color ink,
                   std::optional<render::Color> fill = {}) const {
        ImGui::TableNextColumn();
        const ImVec2 corner = ImGui::GetCursorScreenPos();
        const ImVec2 size{std::max(1.0F, ImGui::GetContentRegionAvail().x),
                          std::max(std::round(style_.em * 1.6F), style_.touch_size)};
        if (ImGui::InvisibleButton(("###row" + std::to_string(target.row) + '_' + id).c_str(), size,
                                   ImGuiButtonFlags_EnableNav))
            context_.actions.emplace_back(target);
        name_item(text.empty() ? style_.text("spoken.empty") : text);
        if (ImGui::IsItemHovered()) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        ImDrawList& draw = *ImGui::GetWindowDrawList();
        draw.AddRectFilled({corner.x, corner.y + 1}, {corner.x + size.x, corner.y + size.y},
                           to_u32(ImGui::IsItemHovered() ? style_.theme.border : fill.value_or(render::kNone)), 3);
        const std::string shown = fill ? std::string(text) : ellipsize(text, size.x - style_.em / 2);
        draw.AddText({std::round(corner.x + (fill ? (size.x - text_width(shown)) / 2 : 0)),
                      std::round(corner.y + (size.y - ImGui::GetTextLineHeight()) / 2)},
                     to_u32(ink), shown.c_str());
    }

    void draw_row(std::size_t index, std::size_t tasks) const {
        const render::Theme& theme = style_.theme;
        const HandInRow& row = marking_.rows()[index];
        const ReviewWork first_loss{{}, index, first_task_not_right(row)};
        const std::optional<int> total = total_points(assignment_, row);
        ImGui::TableNextRow();
        draw_cell("student", first_loss, row_title(row), theme.text);
        if (!row.file.empty()) item_tooltip(style_, row.place());
        draw_cell("total", first_loss, total ? points_text(*total) : "", theme.text);
        draw_cell("note", first_loss, short_note_text(row, style_.catalog),
                  row.needs_attention() ? theme.trouble_text : theme.muted_text);
        if (row.needs_attention()) item_tooltip(style_, note_text(row, style_.catalog));
        for (std::size_t task = 0; task < std::min(tasks, row.tasks.size()); ++task) {
            const Exercise& exercise = assignment_.exercises[task];
            const TaskOutcome outcome = row.tasks[task].outcome;
            const bool counts = exercise.points > 0;
            draw_cell(std::to_string(task), {{}, index, task}, mark_cell_text(exercise, row.tasks[task]),
                      counts ? outcome_color(theme, outcome) : theme.muted_text,
                      counts ? render::mixed(bar_color(outcome), theme.surface, 0.12F) : render::kNone);
            item_tooltip(style_, outcome_text(outcome, style_.catalog));
        }
    }

    const PageContext& context_;
    const Style& style_;
    const Marking& marking_;
    const Assignment& assignment_;
    MarksTablesState& state_;
};

} // namespace

void marks_tables(const PageContext& context, const Marking& marking, MarksTablesState& state) {
    MarksTables(context, marking, state).draw();
}

} // namespace app
