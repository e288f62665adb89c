#include "app/lab/ui/lab_screen.h"

#include "app/framework/ui/cards.h"
#include "app/play/ui/play_state.h"
#include "app/play/ui/shared/command_items.h"

namespace app {

ScreenLayout LabScreen::draw(const Style& style, const WindowContext& context, Actions& actions) {
    Actions measure;
    append(measure, outcome_of(Command::MeasureCluster, {last_session(workspace()), last_session(workspace()).world(),
                                                         play_state(workspace()).view_state}));
    draw_column(style, "###lab", kPageWidth, [&] {
        page_heading(style, "place.lab");
        topic_sections(style, context.course, topic(), actions);
        card_grid(
            style, context.course, style.text("lab.own"),
            {tool_card(style, "lab.own_cluster", measure), tool_card(style, "lab.open", {ShowDialog{Dialog::Open}})},
            actions);
    });
    return {};
}

} // namespace app
