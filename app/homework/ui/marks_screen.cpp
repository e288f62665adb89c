// The marks of a class: what is needed to get them, a bar for each task, and a row for each hand-in.
#include <imgui.h>

#include <algorithm>
#include <cmath>
#include <numeric>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/practice/practice_text.h"
#include "app/practice/ui/practice_screen.h"
#include "app/practice/ui/quiz_widgets.h"
#include "raft/practice/student_names.h"

namespace app {
namespace {

using What = ExportPractice::What;

constexpr std::size_t kMaxTaskColumns = 60; // the files have all

class MarksPage {
  public:
    explicit MarksPage(const PracticeContext& context)
        : context_(context),
          style_(context.style),
          language_(style_.languages.get(style_.language)),
          teaching_(context.practice.teaching()),
          marking_(teaching_.marking()),
          assignment_(marking_.assignment()) {}

    void draw() const {
        draw_inputs();
        draw_buttons();
        if (teaching_.is_busy()) {
            section_heading(style_, style_.text(marking_.is_busy() ? "marks.marking" : "marks.writing"));
            return ImGui::ProgressBar(teaching_.progress(), {-1, std::round(style_.em * 0.4F)}, "");
        }
        if (marking_.rows().empty()) return;
        if (ImGui::GetContentRegionAvail().x >= style_.em * 56) {
            return draw_side_by_side(
                style_, 0.28F, [this] { draw_tasks(); }, [this] { draw_students(); });
        }
        bool& shows_tasks = context_.memory.shows_task_bars;
        if (segment_button(style_, style_.imgui_label("marks.students", "students"), !shows_tasks)) shows_tasks = false;
        ImGui::SameLine();
        if (segment_button(style_, style_.imgui_label("practice.tasks", "tasks"), shows_tasks)) shows_tasks = true;
        shows_tasks ? draw_tasks() : draw_students();
    }

  private:
    std::string counted(std::string_view key, std::size_t count, std::size_t part = 0) const {
        return style_.catalog.fill(key, {{"count", std::to_string(count)}, {"part", std::to_string(part)}});
    }

    bool can_fill_gradebook() const { return marking_.can_fill_gradebook() && !marking_.rows().empty(); }

    // --- Inputs and outputs ---

    void draw_inputs() const {
        const auto line = [&](bool is_done, std::string_view text, bool is_trouble = false) {
            check_mark(style_, is_done ? CheckMark::Done : CheckMark::Open);
            text_wrapped(text, is_trouble ? style_.theme.trouble_text : style_.theme.text);
        };
        if (assignment_ == nullptr) {
            line(false,
                 style_.text(marking_.received().size() == 1 ? "marks.needs_either_copy" : "marks.needs_assignment"));
        } else {
            const bool is_unsaved = teaching_.edits_marked_assignment() && !teaching_.editor().is_saved();
            line(true, style_.catalog.fill(is_unsaved ? "marks.assignment_unsaved" : "marks.assignment",
                                           {{"title", lesson::strip_markup(context_.text(assignment_->title))}}));
        }
        const auto hand_ins =
            static_cast<std::size_t>(std::ranges::count_if(marking_.received(), &MarkRow::has_hand_in));
        line(hand_ins > 0, counted(hand_ins > 0 ? "marks.files" : "marks.needs_files", hand_ins));
        const Gradebook* book = marking_.gradebook();
        if (book == nullptr) return line(false, style_.text("marks.needs_gradebook"));
        if (const auto& problem = book->problem())
            return line(false, book->file() + ": " + problem->location + ": " + problem->message, true);
        line(true, counted(book->is_moodle() ? "marks.moodle" : "marks.canvas", book->students().size(),
                           marking_.results().grades.size()));
        if (can_fill_gradebook() && !book->is_moodle()) draw_column_choice(*book);
    }

    void draw_column_choice(const Gradebook& book) const {
        const auto label = [&](const std::string& header) {
            return style_.catalog.fill(header.empty() ? "marks.new_column" : "marks.column", {{"name", header}});
        };
        const std::string chosen = marking_.column();
        if (!begin_combo(style_, "###column", label(chosen).c_str(),
                         std::min(style_.em * 30, ImGui::GetContentRegionAvail().x)))
            return;
        std::vector<std::string> headers = book.assignments();
        headers.emplace_back();
        for (std::size_t i = 0; i < headers.size(); ++i) {
            if (combo_item(label(headers[i]) + "###column" + std::to_string(i), headers[i] == chosen))
                context_.actions.emplace_back(ChooseGradeColumn{headers[i]});
        }
        end_combo();
    }

    void draw_buttons() const {
        const bool has_marks = !marking_.rows().empty();
        ImGui::Spacing();
        if (page_button(context_, {.key = "marks.save",
                                   .is_enabled = has_marks && !teaching_.is_busy(),
                                   .is_primary = true,
                                   .begins_row = true}))
            ImGui::OpenPopup("###outputs");
        if (begin_menu_at_item(style_, "###outputs")) {
            const auto item = [&](const char* key, What what, bool is_enabled) {
                if (ImGui::MenuItem(style_.imgui_label(key, key).c_str(), nullptr, false, is_enabled))
                    context_.actions.emplace_back(ExportPractice{what});
            };
            item("marks.save_gradebook", What::Gradebook, can_fill_gradebook());
            item("marks.save_feedback", What::Feedback, !marking_.results().students.empty());
            item("marks.save_table", What::Marks, has_marks);
            item("marks.save_comma", What::MarksWithDecimalComma, has_marks);
            ImGui::EndPopup();
            pop_popup_style();
        }
        action_button(context_, {.key = "marks.add", .is_primary = !has_marks}, ShowDialog{Dialog::Open});
        action_button(context_, {"marks.paste"}, PasteRun{});
        action_button(context_, {"marks.edit", assignment_ != nullptr}, EditAssignment{EditAssignment::Which::Marked});
        action_button(
            context_,
            {"marks.clear", marking_.is_busy() || !marking_.received().empty() || marking_.gradebook() != nullptr},
            ClearHandIns{});
        ImGui::Spacing();
    }

    // --- Tasks ---

    render::Color bar_color(TaskOutcome outcome) const {
        const render::Theme& theme = style_.theme;
        // In the order of TaskOutcome.
        return std::array{theme.leader, theme.candidate, theme.trouble, theme.trouble, theme.link, theme.client}
            [static_cast<std::size_t>(outcome)];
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
        for (std::size_t task = 0; task < assignment_->exercises.size(); ++task)
            draw_task(task, marking_.results().tasks[task]);
    }

    // A click shows a student who gave the commonest wrong answer.
    void draw_task(std::size_t task, const practice::TaskSummary& summary) const {
        const std::vector<std::size_t>& examples = summary.commonest_rows;
        const std::string wrong =
            examples.empty() ? ""
                             : style_.catalog.fill("marks.commonest",
                                                   {{"answer", wrong_answer_text(summary.commonest, style_.catalog)},
                                                    {"count", std::to_string(examples.size())}});
        const ImVec2 corner = ImGui::GetCursorScreenPos();
        const float width = ImGui::GetContentRegionAvail().x;
        const float bar_top = corner.y + ImGui::GetTextLineHeight() + 2;
        const float bar_bottom = bar_top + std::round(style_.em * 0.45F);
        const float height = bar_bottom + 3 - corner.y + (wrong.empty() ? 0 : wrapped_height(wrong, width));
        if (ImGui::InvisibleButton(("###bar" + std::to_string(task)).c_str(),
                                   {width, std::max(height, style_.touch_size)}, ImGuiButtonFlags_EnableNav) &&
            !examples.empty())
            context_.actions.emplace_back(ReviewWork{examples.front(), task});
        if (ImGui::IsItemHovered() && !examples.empty()) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        const std::size_t total = std::accumulate(summary.outcomes.begin(), summary.outcomes.end(), std::size_t{0});
        std::string counts;
        float x = corner.x;
        for (std::size_t i = 0; i < summary.outcomes.size(); ++i) {
            if (summary.outcomes[i] == 0) continue;
            const float left =
                std::exchange(x, x + width * static_cast<float>(summary.outcomes[i]) / static_cast<float>(total));
            ImGui::GetWindowDrawList()->AddRectFilled({std::round(left), bar_top}, {std::round(x) - 1, bar_bottom},
                                                      to_u32(bar_color(static_cast<TaskOutcome>(i))), 2);
            counts += (counts.empty() ? "" : " · ") + std::to_string(summary.outcomes[i]) + ' ' +
                      std::string(outcome_text(static_cast<TaskOutcome>(i), style_.catalog));
        }
        // The texts have the tooltips of the glossary.
        if (ImGui::IsMouseHoveringRect({corner.x, bar_top}, {corner.x + width, bar_bottom}))
            item_tooltip(style_, counts);
        const std::string share = assignment_->exercises[task].points == 0
                                      ? worth_text(0, style_.catalog)
                                      : counted("marks.right_of", total, summary.outcomes.front());
        draw_wrapped(
            corner, width,
            ellipsize(numbered_title(*assignment_, task, language_), width - text_width(share) - style_.em / 2),
            style_.theme.text);
        draw_wrapped({std::round(corner.x + width - text_width(share)), corner.y}, width, share,
                     style_.theme.muted_text);
        draw_wrapped({corner.x, bar_bottom + 3}, width, wrong, style_.theme.muted_text);
    }

    // --- Students ---

    std::vector<std::size_t> listed_rows() const {
        std::vector<std::size_t> listed = marking_.results().attention_first;
        const std::string wanted = practice::folded_name(context_.memory.searched_student);
        if (wanted.empty()) return listed;
        std::erase_if(listed, [&](std::size_t index) {
            const MarkRow& row = marking_.rows()[index];
            const auto& [platform, id, name, number, email] = row.account;
            return practice::folded_name(row.hand_in.student + '/' + name + '/' + id + '/' + number + '/' + email)
                       .find(wanted) == std::string::npos;
        });
        return listed;
    }

    void draw_students() const {
        const std::size_t attention = marking_.results().attention_count;
        prose(style_, counted(attention > 0 ? "marks.attention" : "marks.click", attention), style_.theme.muted_text,
              kSmall);
        if (auto text = text_field("###search", style_.text("marks.search"), context_.memory.searched_student))
            context_.memory.searched_student = std::move(*text);
        const std::size_t tasks = std::min(assignment_->exercises.size(), kMaxTaskColumns);
        const TextStyle text_style(style_, kSmall);
        const ImVec2 space = ImGui::GetContentRegionAvail();
        ImGui::PushStyleVar(ImGuiStyleVar_CellPadding, {1, 1});
        constexpr ImGuiTableFlags kFlags = ImGuiTableFlags_ScrollX | ImGuiTableFlags_ScrollY |
                                           ImGuiTableFlags_BordersInnerH | ImGuiTableFlags_SizingFixedFit;
        if (ImGui::BeginTable("###rows", static_cast<int>(tasks) + 3, kFlags,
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
            style_.catalog.fill("marks.total_of", {{"count", points_text(practice::max_points(*assignment_))}});
        const float task_width = std::max(std::round(text_width("0.00") + style_.em * 0.7F), style_.touch_size);
        const float total_width = std::round(text_width(total) + style_.em);
        const float rest = width - total_width - static_cast<float>(tasks) * (task_width + 2) - style_.em * 2;
        const float text_column = std::round(std::clamp(rest / 2, style_.em * 9, style_.em * 18));
        for (const float column : {text_column, total_width, text_column})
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
            item_tooltip(style_, numbered_title(*assignment_, task, language_));
        }
    }

    // A cell with a fill is centered.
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
        const MarkRow& row = marking_.rows()[index];
        const auto lost =
            std::ranges::find_if(row.tasks, [](const auto& mark) { return mark.outcome != TaskOutcome::Right; });
        const ReviewWork first_loss{index,
                                    lost == row.tasks.end() ? 0 : static_cast<std::size_t>(lost - row.tasks.begin())};
        const std::optional<int> total = total_points(*assignment_, row);
        ImGui::TableNextRow();
        draw_cell("student", first_loss, row_title(row), theme.text);
        if (!row.file.empty()) item_tooltip(style_, row.place());
        draw_cell("total", first_loss, total ? points_text(*total) : "", theme.text);
        draw_cell("note", first_loss, short_note_text(row, style_.catalog),
                  row.needs_attention() ? theme.trouble_text : theme.muted_text);
        if (row.needs_attention()) item_tooltip(style_, note_text(row, style_.catalog));
        for (std::size_t task = 0; task < std::min(tasks, row.tasks.size()); ++task) {
            const practice::Exercise& exercise = assignment_->exercises[task];
            const TaskOutcome outcome = row.tasks[task].outcome;
            const bool counts = exercise.points > 0;
            const std::string text = !counts                              ? "·"
                                     : outcome == TaskOutcome::Unanswered ? "–"
                                     : outcome == TaskOutcome::Changed
                                         ? "?"
                                         : points_text(points_of(exercise, row.tasks[task]));
            draw_cell(std::to_string(task), {index, task}, text,
                      counts ? outcome_color(theme, outcome) : theme.muted_text,
                      counts ? render::mixed(bar_color(outcome), theme.surface, 0.12F) : render::kNone);
            item_tooltip(style_, outcome_text(outcome, style_.catalog));
        }
    }

    const PracticeContext& context_;
    const Style& style_;
    const Language& language_;
    const Teaching& teaching_;
    const Marking& marking_;
    const practice::Assignment* assignment_; // may be null
};

} // namespace

void marks_page(const PracticeContext& context) {
    MarksPage(context).draw();
}

} // namespace app
