#include "app/practice/ui/practice_screen.h"

#include <imgui.h>

#include <algorithm>

#include "app/framework/ui/cards.h"
#include "app/play/lesson/lesson_actions.h"
#include "app/play/session/play_overlays.h"
#include "app/play/ui/dialogs/cluster_dialog.h"
#include "app/practice/practice_state.h"

namespace app {

// GoToStep comes from the option --beat. Each challenge is one step of their file, so the action opens that challenge.
bool PracticeScreen::handle(const Action& action, Actions& consequences) {
    const auto* go = action.get_if<GoToStep>();
    if (go == nullptr || go->step >= shipped_challenges(workspace()).exercises.size()) return false;
    consequences.emplace_back(OpenChallenge{{}, go->step});
    return true;
}

void PracticeScreen::draw_page(const PageContext& context) {
    constexpr std::size_t kMaxReminders = 3;
    draw_column(context.style, "###home", kPageWidth, [&] {
        page_heading(context.style, "place.practice");
        draw_buttons(context);
        reminder_rows(context.style, workspace(), place(), kMaxReminders, context.actions);
        topic_sections(context.style, workspace().course, topic(), context.actions);
    });
}

void PracticeScreen::draw_buttons(const PageContext& context) const {
    const Style& style = context.style;
    const Course& course = workspace().course;
    std::vector<const CourseItem*> challenges;
    if (topic() != nullptr) challenges = topic()->items();
    std::erase_if(challenges, [](const CourseItem* item) { return item->kind != kChallengeKind; });
    const auto is_done = [&](const CourseItem* item) { return course.is_done(*item); };

    const auto next = std::ranges::find_if_not(challenges, is_done);
    const char* key = next == challenges.begin() ? "practice.first" : "practice.next_open";
    if (page_button(context,
                    {.key = key, .is_enabled = next != challenges.end(), .is_primary = true, .begins_row = true}))
        context.actions.push_back(course.action_to_open(**next));
    action_button(context, {"exam.title"}, OpenSetup{});
    action_button(context, {"break.title"}, ShowDialog{PlayDialog::BreakIt});
    for (const FeatureCommand& command : offered_commands(workspace(), place()))
        action_button(context, {command.label}, command.action);

    // The count ends the row of buttons, if it fits there.
    const auto done = std::ranges::count_if(challenges, is_done);
    const std::string progress = style.catalog.fill(
        "practice.done", {{"done", std::to_string(done)}, {"count", std::to_string(challenges.size())}});
    ImGui::SameLine();
    if (text_width(progress) < ImGui::GetContentRegionAvail().x) {
        text_colored(progress, style.theme.muted_text);
    } else {
        ImGui::NewLine();
    }
}

} // namespace app
