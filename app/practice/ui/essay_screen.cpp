#include "app/practice/ui/essay_screen.h"

#include <imgui.h>

#include <algorithm>

#include "app/framework/ui/key_input.h"
#include "app/framework/ui/text_area.h"
#include "app/play/text/spoken_text.h"
#include "app/practice/ui/quiz_widgets.h"

namespace app {
namespace {

constexpr float kEssayWidth = 48; // em
constexpr std::string_view kCheckedPoint = "checked";

struct NextEssayStep : ScreenAction {};
struct SaveEssay : ScreenAction {
    Answer answer; // see EssayScreen::answer()
};

std::string essay_point_key(const std::string& idea, std::size_t number) {
    return "essay." + idea + '.' + std::to_string(number);
}

} // namespace

EssayScreen::EssayScreen(const Workspace& workspace, bool is_for_lecture)
    : PageScreen(workspace), is_for_lecture_(is_for_lecture) {
    while (!is_for_lecture_ && step_ <= kLastStep && work().finished.contains(idea()))
        step_ += 2;
    if (step_ > kLastStep) step_ = 0;
}

// Returns the student's text, and then a word for each point, which is kCheckedPoint if the student has checked it.
Answer EssayScreen::answer() const {
    Answer stored;
    if (!is_for_lecture_ && work().answers.contains(idea())) stored = work().answers.at(idea());
    stored.resize(1 + kEssayPoints);
    return stored;
}

bool EssayScreen::is_finished() const {
    if (is_for_lecture_) return step_ == kLastStep;
    return std::ranges::all_of(kEssayIdeas, [&](std::string_view id) { return work().finished.contains(id); });
}

std::string EssayScreen::spoken_text() const {
    const render::Catalog& catalog = workspace().language().catalog;
    if (!shows_model_answer()) {
        return question_number_text(step_ / 2 + 1, kEssayIdeas.size(), catalog) + ". " +
               catalog_text("essay." + idea());
    }
    std::string text = catalog_text("essay." + idea() + ".answer");
    for (std::size_t number = 1; number <= kEssayPoints; ++number)
        append_spoken_line(text, catalog.get(essay_point_key(idea(), number)));
    return text;
}

bool EssayScreen::show_next_step(Actions& /*consequences*/) {
    if (step_ == kLastStep) return false;
    ++step_;
    if (shows_model_answer() && !is_for_lecture_) {
        edit_work().finished[idea()] = 0; // questions have no moves to count
        save_practice_progress(workspace());
    }
    return true;
}

bool EssayScreen::show_previous_step(Actions& /*consequences*/) {
    if (step_ == 0) return false;
    --step_;
    return true;
}

void EssayScreen::begin_at(const LectureStep& step) {
    step_ = static_cast<std::size_t>(std::min<std::uint64_t>(step_number(step), kLastStep));
}

bool EssayScreen::handle(const Action& action, Actions& consequences) {
    if (const auto* save = action.get_if<SaveEssay>()) {
        edit_work().answers[idea()] = save->answer;
        save_practice_progress(workspace());
    } else if (action.is<NextEssayStep>()) {
        if (!show_next_step(consequences)) consequences.emplace_back(OpenNextItem{});
    } else if (action.is<PageBack>()) {
        show_previous_step(consequences);
    } else {
        return false;
    }
    return true;
}

void EssayScreen::draw_own_answer(const PageContext& context) const {
    const std::string_view label = context.style.text("essay.hint");
    section_heading(context.style, label);
    Answer changed = answer();
    if (auto typed = text_area(("###essay_" + idea()).c_str(), label, changed.front())) {
        changed.front() = std::move(*typed);
        context.actions.emplace_back(SaveEssay{{}, std::move(changed)});
    }
}

void EssayScreen::draw_model_answer(const PageContext& context) const {
    const Style& style = context.style;
    section_heading(style, style.text("essay.model_answer"));
    prose(style, style.text("essay." + idea() + ".answer"), style.theme.text);
    section_heading(style, style.text(is_for_lecture_ ? "essay.points" : "essay.check_points"));
    for (std::size_t number = 1; number <= kEssayPoints; ++number) {
        const std::string point(style.text(essay_point_key(idea(), number)));
        if (is_for_lecture_) {
            prose(style, "• " + point, style.theme.text);
            continue;
        }
        Answer changed = answer();
        const bool is_checked = changed[number] == kCheckedPoint;
        const CheckMark mark = is_checked ? CheckMark::Done : CheckMark::Open;
        if (!list_row(style, {.id = "point_" + std::to_string(number), .text = point, .mark = mark})) continue;
        changed[number] = is_checked ? "" : kCheckedPoint;
        context.actions.emplace_back(SaveEssay{{}, std::move(changed)});
    }
    ImGui::Spacing();
    if (!is_for_lecture_) lesson_row(style, workspace(), "essay_lesson", idea(), context.actions);
}

void EssayScreen::draw_buttons(const PageContext& context) const {
    const char* key = shows_model_answer() ? "practice.next" : "essay.show";
    if (is_for_lecture_)
        return action_button(context, {.key = key, .is_primary = true, .begins_row = true}, NextInLecture{});
    action_button(context, {.key = "essay.back", .is_enabled = step_ > 0, .begins_row = true}, PageBack{});
    action_button(context, {.key = key, .is_primary = true, .is_next = true}, NextEssayStep{});
}

void EssayScreen::draw_page(const PageContext& context) {
    const Style& style = context.style;
    claim_remote_keys();
    draw_column(style, ("###essay" + idea()).c_str(), kEssayWidth, [&] {
        if (!is_for_lecture_) page_heading(style, "essay.title");
        section_heading(style, question_number_text(step_ / 2 + 1, kEssayIdeas.size(), style.catalog));
        prose(style, style.text("essay." + idea()), style.theme.text, kTitle);
        if (!is_for_lecture_) draw_own_answer(context);
        if (shows_model_answer()) draw_model_answer(context);
        ImGui::Spacing();
        draw_buttons(context);
    });
}

} // namespace app
