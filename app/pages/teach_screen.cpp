#include "app/pages/teach_screen.h"

#include "app/play/ui/play_state.h"
#include "raft/sim/capabilities.h"

namespace app {

std::vector<Card> homework_cards(const Style& style, const sim::World& world) {
    Actions make_challenge{ShowPractice{PracticePage::NewChallenge}};
    // A challenge cannot begin in an imported trace.
    if (!sim::Capabilities(world).can_simulate()) make_challenge.insert(make_challenge.begin(), ShowPlace{"play"});
    return {tool_card(style, "teacher.assignment", {EditAssignment{}}),
            tool_card(style, "teacher.challenge", make_challenge),
            tool_card(style, "teacher.mark", {ShowPractice{PracticePage::Marks}})};
}

ScreenLayout TeachScreen::draw(const Style& style, const WindowContext& context, Actions& actions) {
    const Course& course = context.course;
    // Before anything has played, there would be nothing to export.
    const Action show_run =
        last_session(workspace()).end() > 0 ? Action(ShowRun{}) : OpenLink{"#scenario=story&at=900"};
    draw_column(style, "###teach", kPageWidth, [&] {
        page_heading(style, "place.teach");
        card_grid(style, course, style.text("teach.plans"), topic_cards(style, course, place()), actions);
        card_grid(style, course, style.text("teach.homework"), homework_cards(style, last_session(workspace()).world()),
                  actions);
        card_grid(style, course, style.text("teach.slides"),
                  {tool_card(style, "teach.film", {show_run, ShowDialog{Dialog::Film}}),
                   tool_card(style, "teach.picture", {show_run, ShowDialog{Dialog::Export}}),
                   tool_card(style, "teach.present", {TogglePresenting{}})},
                  actions);
        std::vector own{tool_card(style, "teach.open", {ShowDialog{Dialog::Open}})};
        for (const CourseItem* item : course.topic("own")->items())
            own.push_back(card_of(style, course, *item));
        card_grid(style, course, style.text("topic.own"), own, actions);
    });
    return {};
}

} // namespace app
