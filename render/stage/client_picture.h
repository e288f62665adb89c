// Draws the clients: circles in a column at the right, with their requests and the results.
#pragma once

#include <vector>

#include "render/stage/canvas.h"

namespace render {

struct ClientPosition {
    raft::ClientId client = 0;
    Point center;
};

// Chooses and positions the clients that fit in the column. In order of priority: the selected client, waiting clients,
// clients with a steady load, and those with the most recent event.
std::vector<ClientPosition> place_clients(const sim::World& world, const StageLayout& layout, const View& view);

float client_radius(const StageLayout& layout);
Rect client_text_rect(const StageLayout& layout, Point center); // the text below its circle
Rect client_box(const StageLayout& layout, Point center);       // circle and text

// Returns the point where messages to and from a client start and end. Clients that do not fit share one point.
Point client_point(const std::vector<ClientPosition>& positions, const StageLayout& layout, raft::ClientId client);

void draw_clients(const StageCanvas& canvas, const std::vector<ClientPosition>& positions);

} // namespace render
