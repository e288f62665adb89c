#include "app/teach/ui/teach_screen.h"

#include "app/framework/ui/cards.h"
#include "app/play/lesson/run_as_lesson.h"
#include "app/play/session/play_overlays.h"
#include "app/play/session/run_actions.h"
#include "app/play/ui/dialogs/cluster_dialog.h"
#include "app/play/ui/play_state.h"
#include "app/teach/ui/plan_screen.h"

namespace app {
namespace {

// The lecturer's own plans come first, in the order of their titles.
std::vector<Card> plan_cards(const Style& style, const Workspace& workspace) {
    std::vector<Card> cards;
    for (const auto& [id, plan] : workspace.shared.get<PlanLibrary>().plans()) {
        if (plan == LecturePlan{}) continue; // "Make a lecture plan" opens this one again
        const auto pictured = std::ranges::find_if(
            plan.items, [&](const PlanItem& item) { return workspace.course.find(item.key) != nullptr; });
        cards.push_back({.id = id,
                         .title = title_of(plan, workspace),
                         .caption = length_text(plan, workspace),
                         .actions = {ShowTopic{id}},
                         .picture = pictured != plan.items.end() ? pictured->key : ""});
    }
    std::ranges::stable_sort(cards, {}, &Card::title);
    std::ranges::move(topic_cards(style, workspace.course, "teach"), std::back_inserter(cards));
    cards.push_back(tool_card(style, "teach.new_plan", {OpenPlan{.is_editing = true}}));
    return cards;
}

} // namespace

ScreenLayout TeachScreen::draw(const Style& style, const WindowContext& context, Actions& actions) {
    const Course& course = context.course;
    // Exporting needs a run. If the user has not played one yet, a sample scenario opens instead.
    const Action show_run =
        last_session(workspace()).end() > 0 ? Action(ShowRun{}) : OpenLink{"#scenario=story&at=900"};
    // If the program has ended while a lesson was being made, its run continues.
    const file::Scenario* last_run = play_state(workspace()).autosave.offered();
    const bool continues_lesson =
        last_session(workspace()).end() == 0 && last_run != nullptr && has_named_bookmark(last_run->bookmarks);
    const Action show_own_run = continues_lesson ? Action(ContinueLastRun{}) : ShowPlace{"play"};
    std::vector<Card> tools;
    for (const FeatureCommand& command : offered_commands(workspace(), place()))
        tools.push_back(tool_card(style, command.label, {command.action}));
    draw_column(style, "###teach", kPageWidth, [&] {
        page_heading(style, "place.teach");
        reminder_rows(style, workspace(), place(), /*max_count=*/SIZE_MAX, actions);
        card_grid(style, course, style.text("teach.plans"), plan_cards(style, workspace()), actions);
        card_grid(style, course, style.text("teach.homework"), tools, actions);
        card_grid(style, course, style.text("teach.slides"),
                  {tool_card(style, "exam.title", {OpenSetup{}}),
                   tool_card(style, "teach.film", {show_run, ShowDialog{PlayDialog::Film}}),
                   tool_card(style, "teach.picture", {show_run, ShowDialog{Dialog::Export}}),
                   tool_card(style, "teach.present", {TogglePresenting{}})},
                  actions);
        std::vector own{tool_card(style, "teach.lesson", {show_own_run, ShowDialog{PlayDialog::SaveLesson}}),
                        tool_card(style, "teach.open", {ShowDialog{Dialog::Open}}),
                        tool_card(style, "teach.web_page", {show_run, SaveWebPage{}})};
        for (const CourseItem* item : course.topic("own")->items())
            own.push_back(card_of(style, course, *item));
        card_grid(style, course, style.text("topic.own"), own, actions);
    });
    return {};
}

} // namespace app
