#include "app/lab/ui/lab_screen.h"

#include "app/framework/ui/cards.h"

namespace app {

ScreenLayout LabScreen::draw(const Style& style, const WindowContext& context, Actions& actions) {
    draw_column(style, "###lab", kPageWidth, [&] {
        page_heading(style, "place.lab");
        topic_sections(style, context.course, topic(), actions);
        card_grid(style, context.course, style.text("lab.own"),
                  {tool_card(style, "lab.own_cluster", {MeasureCluster{}}),
                   tool_card(style, "lab.open", {ShowDialog{Dialog::Open}})},
                  actions);
    });
    return {};
}

} // namespace app
