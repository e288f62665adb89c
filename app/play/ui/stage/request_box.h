// The box for sending a client's request: a value that can be typed or dragged onto a node, a button, and a popup with
// all other choices.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/session/request_form.h"
#include "app/play/ui/shared/run_context.h"
#include "render/scene/scene.h"

namespace app {

struct RequestBoxPlan {
    float height = 0;   // including the margins above and below
    render::Rect frame; // relative to the upper left corner of the box's area
    std::string error;  // what is wrong with the input, and what was expected; shown in a line of its own
};

// The chip is the small box that shows the value, such as "SET 5". This is its state between frames.
struct ValueChip {
    render::Rect rect; // on the screen; empty if the box is hidden
    bool is_pressed = false;
    bool is_dragged = false;
};

struct RequestBoxMemory {
    const render::Scene& stage; // has the nodes on which the value can be dropped
    render::Point stage_corner;
    ValueChip& value;
};

// Returns the catalog key of the label for a request that is held at the node until there is a leader.
std::string_view held_request_key(const sim::World& world, raft::NodeId node);

// Draws the values that wait at their nodes; see HoldRequest.
void draw_held_requests(const Style& style, const sim::World& world, std::span<const RequestForm> requests,
                        render::Scene& stage);

// Returns the smallest width in which all required parts fit.
float min_request_box_width(const Style& style);

RequestBoxPlan plan_request_box(const Style& style, const RunContent& context, float width);

// Draws at ImGui's cursor.
void request_box(const Style& style, const RunContext& context, const RequestBoxPlan& plan,
                 const RequestBoxMemory& memory, Actions& actions);

} // namespace app
