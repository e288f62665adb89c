#include "app/homework/ui/assignment_form.h"

#include <imgui.h>

#include <algorithm>
#include <cmath>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/text_area.h"
#include "app/framework/ui/widgets.h"
#include "app/homework/review.h"
#include "app/homework/worksheet.h"
#include "app/practice/practice_state.h"
#include "app/practice/practice_text.h"
#include "raft/practice/question_cases.h"

namespace app {
namespace {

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

class AssignmentForm {
  public:
    AssignmentForm(const PageContext& context, const AssignmentEditor& editor)
        : context_(context),
          style_(context.style),
          editor_(editor),
          assignment_(editor_.assignment()),
          draft_(editor_.draft()) {}

    void draw() {
        constexpr float kMinWidthForTwoColumns = 56; // em
        if (ImGui::GetContentRegionAvail().x < style_.em * kMinWidthForTwoColumns) {
            draw_form();
            draw_available_tasks();
        } else {
            draw_side_by_side(
                style_, 0.62F, [this] { draw_form(); }, [this] { draw_available_tasks(); });
        }
        if (draft_ != editor_.draft()) context_.actions.emplace_back(ChangeAssignment{{}, draft_});
    }

  private:
    void draw_form() {
        draw_texts();
        draw_tasks();
        draw_worksheets();
    }

    void draw_tasks() {
        const int total_points = max_points(assignment_) / 100; // it returns hundredths
        section_heading(style_, style_.text("practice.tasks"), worth_text(total_points, style_.catalog));
        std::optional<std::size_t> removed;
        for (std::size_t index = 0; index < assignment_.exercises.size(); ++index) {
            if (!draw_task(index)) removed = index;
        }
        if (removed) draft_.tasks.erase(draft_.tasks.begin() + static_cast<std::ptrdiff_t>(*removed));
        prose(style_, style_.text(draft_.tasks.empty() ? "teacher.no_tasks" : "teacher.drop_about"),
              style_.theme.muted_text, kSmall);
    }

    void draw_worksheets() {
        section_heading(style_, style_.text("teacher.paper"));
        const auto sheets = [&](int count) {
            return style_.catalog.fill("teacher.variants", {{"count", std::to_string(count)}});
        };
        stepper(style_,
                {"sheets", sheets(draft_.worksheets), std::round(text_width(sheets(kMaxWorksheets)) + style_.em), 1,
                 kMaxWorksheets},
                draft_.worksheets);
        const bool can_print = editor_.is_complete() && has_paper_questions(assignment_);
        action_button(context_, {"teacher.worksheets", can_print}, SaveAssignmentFile{{}, AssignmentFile::Worksheets});
        action_button(context_, {"teacher.key", can_print}, SaveAssignmentFile{{}, AssignmentFile::Key});
    }

    void draw_texts() {
        const std::string language(style_.language);
        section_heading(style_, style_.text("teacher.name"));
        const bool is_touch_screen = style_.touch_size > 0;
        if (draft_.title.empty() && ImGui::IsWindowAppearing() && !is_touch_screen) ImGui::SetKeyboardFocusHere();
        if (const auto title =
                text_field("###title", style_.text("teacher.needs_title"), std::string(draft_.title.in(language))))
            draft_.title = with_text(draft_.title, language, *title);
        section_heading(style_, style_.text("teacher.instructions"));
        if (const auto instructions = text_area("###instructions", {}, std::string(draft_.instructions.in(language))))
            draft_.instructions = with_text(draft_.instructions, language, *instructions);
        ImGui::AlignTextToFramePadding();
        text_colored(style_.text("teacher.sign_in"), style_.theme.muted_text);
        const AccessibleGroup group(style_.text("teacher.sign_in"));
        for (const lesson::SignIn kind : {lesson::SignIn::Name, lesson::SignIn::Number, lesson::SignIn::NameOrNumber}) {
            const std::string key =
                "teacher.sign_in_" + std::string(lesson::kSignInNames[static_cast<std::size_t>(kind)]);
            const std::string label = style_.imgui_label(key, key);
            continue_row(style_, label);
            if (segment_button(style_, label, draft_.sign_in == kind)) draft_.sign_in = kind;
        }
    }

    // A question with a single case also names the difficulty of that case.
    std::string title_of(std::size_t index) const {
        const lesson::Task& task = assignment_.exercises[index].task;
        std::string title = numbered_title(assignment_, index, context_.language());
        if (task.cases.size() != 1) return title;
        const std::vector<std::string_view> cases = practice::cases_of(std::get<lesson::QuestionKind>(task.what));
        const auto level = std::ranges::find(cases, task.cases.front()) - cases.begin() + 1;
        return title + " · " +
               style_.catalog.fill("quiz.level",
                                   {{"number", std::to_string(level)}, {"count", std::to_string(cases.size())}});
    }

    // Returns false if the task should be removed.
    bool draw_task(std::size_t index) {
        const Exercise& exercise = assignment_.exercises[index];
        const float points_width =
            std::round(text_width(worth_text(lesson::kMaxPoints, style_.catalog)) + style_.em / 2);
        constexpr float kButtonCount = 5; // fewer points, more points, up, down, remove
        const float controls_width =
            points_width + kButtonCount * square_size() + 2 * ImGui::GetStyle().ItemSpacing.x + style_.em;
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

    void draw_available_tasks() {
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
        std::vector<const CourseItem*> challenges = section.items;
        std::erase_if(challenges, [](const CourseItem* item) { return item->kind != kChallengeKind; });
        if (!challenges.empty()) section_heading(style_, context_.text(section.title));
        for (const CourseItem* item : challenges) {
            const auto chosen = std::ranges::find(draft_.tasks, item->id, &DraftTask::id);
            const bool is_chosen = chosen != draft_.tasks.end();
            const ListRow row{.id = "choose_" + item->id,
                              .text = context_.window.course.title(*item, context_.language()),
                              .mark = is_chosen ? CheckMark::Done : CheckMark::Open};
            if (!list_row(style_, row)) continue;
            if (is_chosen) {
                draft_.tasks.erase(chosen);
            } else {
                draft_.tasks.push_back(shipped_task(item->id));
            }
        }
    }

    const PageContext& context_;
    const Style& style_;
    const AssignmentEditor& editor_;
    const Assignment& assignment_; // before this frame's change
    AssignmentDraft draft_;
};

} // namespace

void assignment_form(const PageContext& context, const AssignmentEditor& editor) {
    AssignmentForm(context, editor).draw();
}

} // namespace app
