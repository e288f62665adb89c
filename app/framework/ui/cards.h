// Cards on a grid, from which the user chooses an item of the course, a topic or a tool.
#pragma once

#include "app/framework/course.h"
#include "app/framework/feature.h"
#include "app/framework/ui/page_widgets.h"

namespace app {

struct Card {
    std::string id;
    std::string title;
    std::string caption;
    Actions actions;
    std::string picture = {};           // the key of an item; may be empty
    const CourseItem* item = nullptr;   // gives the tooltip and the check mark
    std::optional<float> progress = {}; // from 0 to 1
    bool is_highlighted = false;
};

// "5 min".
std::string minutes_text(const Style& style, int minutes);

Card card_of(const Style& style, const Course& course, const CourseItem& item);
std::vector<Card> cards_of(const Style& style, const Course& course, const std::vector<const CourseItem*>& items);
Card card_of(const Style& style, const Course& course, const Topic& topic);
// Its texts have the catalog keys KEY and KEY.about.
Card tool_card(const Style& style, const std::string& key, Actions actions);
// Returns the cards of the topics that this place offers, except for empty ones and the core path.
std::vector<Card> topic_cards(const Style& style, const Course& course, std::string_view place);
// "Next challenge: Elect a leader".
std::string next_item_text(const Style& style, const Course& course, const CourseItem& item);

// The background and border of a card whose corner is at the origin.
render::Box card_frame(const Style& style, ImVec2 size, bool is_hovered, bool is_highlighted);
// The heading may be empty.
void card_grid(const Style& style, const Course& course, std::string_view heading, const std::vector<Card>& cards,
               Actions& actions, int max_columns = 3);
// Draws a grid for each section. The topic may be null.
void topic_sections(const Style& style, const Course& course, const Topic* topic, Actions& actions);

// Draws a row for each reminder that the features have for this place, up to `max_count`. Returns whether there are
// any.
bool reminder_rows(const Style& style, const Workspace& workspace, std::string_view place, std::size_t max_count,
                   Actions& actions);

} // namespace app
