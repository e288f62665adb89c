// The box for sending a client's request: which client, which operation, to which node, how often, and whether it
// retries.
#pragma once

#include <string>

#include "app/actions/action.h"
#include "app/actions/request_form.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"
#include "render/geometry.h"

namespace app {

struct RequestBoxPlan {
    float height = 0;   // including the margins above and below
    render::Rect frame; // relative to the upper left corner of the box's area
    // Widths of the parts; 0: hidden.
    float client_width = 0;
    float op_width = 0;
    float number_width = 0;
    float target_width = 0;
    float rate_width = 0;
    bool retries_below = false; // the choice to retry has a line of its own
    std::string error;          // what is wrong with the input, and what was expected; shown in a line of its own
};

// Returns the smallest width in which all required parts fit.
float min_request_box_width(const Style& style);

RequestBoxPlan plan_request_box(const Style& style, const PanelContext& context, float width);

// Draws at ImGui's cursor.
void request_box(const Style& style, const PanelContext& context, const RequestBoxPlan& plan, Actions& actions);

} // namespace app
