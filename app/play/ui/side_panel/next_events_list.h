// The list of events that can happen next in manual mode. A click triggers an event; the hovered event is highlighted
// on the stage.
#pragma once

#include <string>
#include <vector>

#include "app/framework/ui/style.h"
#include "app/play/commands/step_commands.h"

namespace app {

struct NextEventsPlan {
    float height = 0;
    float row_height = 0;
    std::vector<std::string> rows;
};
// The list is at most `max_height` tall; a longer list scrolls.
NextEventsPlan plan_next_events_list(const Style& style, const ManualMode& manual, const sim::World& world,
                                     float max_height);

// Fills the current window.
void next_events_list(const Style& style, const NextEventsPlan& plan, const ManualMode& manual,
                      const ViewState& view_state, Actions& actions);

} // namespace app
