// The editor of an assignment: its texts and tasks, and beside them the tasks that can be added.
#include <imgui.h>
#include <imgui_stdlib.h>

#include <algorithm>
#include <cmath>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/homework/worksheet.h"
#include "app/practice/practice_text.h"
#include "app/practice/ui/practice_screen.h"
#include "raft/practice/question_cases.h"

namespace app {
namespace {

using What = ExportPractice::What;

float square_size() {
    return ImGui::GetFrameHeight();
}

bool square_button(const Style& style, const std::string& label, bool is_enabled, std::string_view tooltip_key = {}) {
    ImGui::BeginDisabled(!is_enabled);
    ImGui::PushStyleVarX(ImGuiStyleVar_FramePadding, 0);
    const bool is_pressed = ImGui::Button(label.c_str(), {square_size(), square_size()});
    ImGui::PopStyleVar();
    ImGui::EndDisabled();
    if (!tooltip_key.empty()) item_tooltip(style, style.text(tooltip_key));
    return is_pressed;
}

struct Stepper {
    std::string id;
    std::string text; // shows the value
    float text_width = 0;
    int min = 0;
    int max = 0;
};

// Draws "− 3 points +".
void stepper(const Style& style, const Stepper& spec, int& value) {
    ImGui::PushItemFlag(ImGuiItemFlags_ButtonRepeat, true);
    if (square_button(style, "−###fewer_" + spec.id, value > spec.min)) --value;
    name_item(std::string(style.text("spoken.decrease")) + ": " + spec.text);
    ImGui::SameLine(0, 0);
    const float left = ImGui::GetCursorPosX();
    ImGui::SetCursorPosX(left + std::round((spec.text_width - text_width(spec.text)) / 2));
    text_colored(spec.text, style.theme.text);
    ImGui::SameLine();
    ImGui::SetCursorPosX(left + spec.text_width);
    if (square_button(style, "+###more_" + spec.id, value < spec.max)) ++value;
    name_item(std::string(style.text("spoken.increase")) + ": " + spec.text);
    ImGui::PopItemFlag();
}

class EditorPage {
  public:
    explicit EditorPage(const PracticeContext& context)
        : context_(context),
          style_(context.style),
          editor_(context.practice.teaching().editor()),
          assignment_(editor_.assignment()),
          draft_(editor_.draft()) {}

    void draw() {
        draw_buttons();
        ImGui::Spacing();
        if (ImGui::GetContentRegionAvail().x < style_.em * 56) {
            draw_form();
            draw_offer();
        } else {
            draw_side_by_side(
                style_, 0.62F, [this] { draw_form(); }, [this] { draw_offer(); });
        }
        if (draft_ != editor_.draft()) context_.actions.emplace_back(draft_);
    }

  private:
    // Students get their copy only when the teacher has the one that marks it.
    void draw_buttons() const {
        const bool is_saved = editor_.is_saved();
        const Teaching& teaching = context_.practice.teaching();
        action_button(context_,
                      {.key = "teacher.save_own",
                       .is_enabled = editor_.is_complete(),
                       .is_primary = !is_saved,
                       .begins_row = true},
                      ExportPractice{What::TeacherCopy});
        action_button(context_, {"teacher.save_students", is_saved, true}, ExportPractice{What::StudentCopy});
        if (context_.window.can_share) {
            action_button(context_, {"teacher.share_students", is_saved},
                          ExportPractice{What::StudentCopy, ExportPractice::To::Link});
        }
        action_button(context_, {"teacher.try", editor_.is_complete()}, TryDraft{});
        action_button(context_, {"teacher.to_marks", teaching.edits_marked_assignment()},
                      ShowPractice{PracticePage::Marks});
        action_button(context_, {"teacher.open"}, ShowDialog{Dialog::Open});
        action_button(context_, {"teacher.copy", editor_.was_ever_saved()},
                      EditAssignment{EditAssignment::Which::Copy});
        item_tooltip(style_, style_.text("teacher.copy.about"));
        action_button(context_, {"menu.undo", teaching.can_undo()}, UndoEdit{});
        if (teaching.has_replaced_changes())
            return prose(style_, style_.text("teacher.replaced"), style_.theme.trouble_text, kSmall);
        const bool has_changes = editor_.was_ever_saved() && !is_saved;
        prose(style_,
              style_.text(has_changes ? "teacher.unsaved"
                          : is_saved  ? "teacher.saved"
                                      : "teacher.assignment_about"),
              has_changes ? style_.theme.candidate_text : style_.theme.muted_text, kSmall);
    }

    void draw_form() {
        draw_texts();
        section_heading(style_, style_.text("practice.tasks"),
                        worth_text(practice::max_points(assignment_) / 100, style_.catalog));
        std::optional<std::size_t> removed;
        for (std::size_t index = 0; index < assignment_.exercises.size(); ++index) {
            if (!draw_task(index)) removed = index;
        }
        if (removed) draft_.tasks.erase(draft_.tasks.begin() + static_cast<std::ptrdiff_t>(*removed));
        prose(style_, style_.text(draft_.tasks.empty() ? "teacher.no_tasks" : "teacher.drop_about"),
              style_.theme.muted_text, kSmall);

        section_heading(style_, style_.text("teacher.paper"));
        const auto sheets = [&](int count) {
            return style_.catalog.fill("teacher.variants", {{"count", std::to_string(count)}});
        };
        stepper(style_,
                {"sheets", sheets(draft_.worksheets), std::round(text_width(sheets(kMaxWorksheets)) + style_.em), 1,
                 kMaxWorksheets},
                draft_.worksheets);
        const bool can_print = editor_.is_complete() && has_paper_questions(assignment_);
        action_button(context_, {"teacher.worksheets", can_print}, ExportPractice{What::Worksheets});
        action_button(context_, {"teacher.key", can_print}, ExportPractice{What::Key});
    }

    void draw_texts() {
        const std::string language(style_.language);
        section_heading(style_, style_.text("teacher.name"));
        if (draft_.title.empty() && ImGui::IsWindowAppearing() && style_.touch_size <= 0) ImGui::SetKeyboardFocusHere();
        if (const auto title =
                text_field("###title", style_.text("teacher.needs_title"), std::string(draft_.title.in(language))))
            draft_.title = with_text(draft_.title, language, *title);
        section_heading(style_, style_.text("teacher.instructions"));
        std::string instructions(draft_.instructions.in(language));
        const auto lines = std::clamp(static_cast<float>(std::ranges::count(instructions, '\n') + 1), 2.0F, 8.0F);
        ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, 1);
        if (ImGui::InputTextMultiline("###instructions", &instructions,
                                      {-FLT_MIN, ImGui::GetFrameHeight() + (lines - 1) * ImGui::GetTextLineHeight()}))
            draft_.instructions = with_text(draft_.instructions, language, instructions);
        describe_text_area(instructions);
        ImGui::PopStyleVar();
        ImGui::AlignTextToFramePadding();
        text_colored(style_.text("teacher.sign_in"), style_.theme.muted_text);
        for (const lesson::SignIn kind : {lesson::SignIn::Name, lesson::SignIn::Number, lesson::SignIn::NameOrNumber}) {
            const std::string key =
                "teacher.sign_in_" + std::string(lesson::kSignInNames[static_cast<std::size_t>(kind)]);
            const std::string label = style_.imgui_label(key, key);
            continue_row(style_, label);
            if (segment_button(style_, label, draft_.sign_in == kind)) draft_.sign_in = kind;
        }
    }

    std::string title_of(std::size_t index) const {
        const lesson::Task& task = assignment_.exercises[index].task;
        std::string title = numbered_title(assignment_, index, style_.languages.get(style_.language));
        if (task.cases.size() != 1) return title;
        const std::vector<std::string_view> cases = practice::cases_of(std::get<lesson::QuestionKind>(task.what));
        const auto level = std::ranges::find(cases, task.cases.front()) - cases.begin() + 1;
        return title + " · " +
               style_.catalog.fill("quiz.level",
                                   {{"number", std::to_string(level)}, {"count", std::to_string(cases.size())}});
    }

    // Returns false if the task is to be removed.
    bool draw_task(std::size_t index) {
        const practice::Exercise& exercise = assignment_.exercises[index];
        const float points_width =
            std::round(text_width(worth_text(lesson::kMaxPoints, style_.catalog)) + style_.em / 2);
        const float controls_width = points_width + 5 * square_size() + 2 * ImGui::GetStyle().ItemSpacing.x + style_.em;
        const float left = ImGui::GetCursorPosX();
        const float width = ImGui::GetContentRegionAvail().x;
        const bool is_one_line = width - controls_width > style_.em * 14;
        if (is_one_line) ImGui::AlignTextToFramePadding();
        text_colored(ellipsize(title_of(index), is_one_line ? width - controls_width - style_.em / 2 : width),
                     exercise.points == 0 ? style_.theme.muted_text : style_.theme.text);
        if (is_one_line) {
            ImGui::SameLine();
            ImGui::SetCursorPosX(std::floor(left + width - controls_width));
        }
        std::vector<DraftTask>& tasks = draft_.tasks;
        stepper(style_, {exercise.id, worth_text(exercise.points, style_.catalog), points_width, 0, lesson::kMaxPoints},
                tasks[index].points);
        ImGui::SameLine(0, style_.em);
        if (square_button(style_, "↑###up_" + exercise.id, index > 0, "teacher.move_up"))
            std::swap(tasks[index], tasks[index - 1]);
        ImGui::SameLine();
        if (square_button(style_, "↓###down_" + exercise.id, index + 1 < tasks.size(), "teacher.move_down"))
            std::swap(tasks[index], tasks[index + 1]);
        ImGui::SameLine();
        return !square_button(style_, "×###remove_" + exercise.id, true, "teacher.remove");
    }

    void draw_offer() {
        section_heading(style_, style_.text("teacher.questions"));
        for (std::size_t kind = 0; kind < lesson::kQuestionKinds.size(); ++kind) {
            const std::string name(lesson::kQuestionKinds[kind]);
            if (list_row(style_, {"add_" + name, std::string(style_.text("quiz.kind_" + name)), "+"}))
                draft_.tasks.push_back(another_question(assignment_, static_cast<lesson::QuestionKind>(kind)));
        }
        section_heading(style_, style_.text("teacher.own"));
        if (list_row(style_, {"add_own", std::string(style_.text("teacher.add_own")), "+"}))
            context_.actions.emplace_back(ShowDialog{Dialog::Open});
        const Topic* topic = context_.window.course.topic("challenges");
        if (topic == nullptr) return;
        for (const Topic::Section& section : topic->sections)
            draw_challenges(section);
    }

    void draw_challenges(const Topic::Section& section) {
        bool has_heading = false;
        for (const CourseItem* item : section.items) {
            if (item->kind != kChallengeKind) continue;
            if (!std::exchange(has_heading, true)) section_heading(style_, context_.text(section.title));
            const auto chosen = std::ranges::find(draft_.tasks, item->id, &DraftTask::id);
            const bool is_chosen = chosen != draft_.tasks.end();
            if (list_row(style_, {.id = "choose_" + item->id,
                                  .text = context_.window.course.title(*item, style_.languages.get(style_.language)),
                                  .mark = is_chosen ? CheckMark::Done : CheckMark::Open}))
                is_chosen ? void(draft_.tasks.erase(chosen)) : draft_.tasks.push_back(shipped_task(item->id));
        }
    }

    const PracticeContext& context_;
    const Style& style_;
    const AssignmentEditor& editor_;
    const practice::Assignment& assignment_; // before this frame's change
    AssignmentDraft draft_;
};

} // namespace

void editor_page(const PracticeContext& context) {
    EditorPage(context).draw();
}

} // namespace app
