// The table of a cluster's logs, beside the ring or below it, with its legend and the pictures that a lesson keeps.
#pragma once

#include "render/logs/log_table.h"
#include "render/stage/canvas.h"

namespace render {

// Returns the height in pixels that the table with its legend needs if its rows are `pitch` em apart.
float cluster_logs_height(int nodes, float pitch, float em);

// Draws into the middle of `area`, and sets Scene::logs. Nothing is drawn below `bottom`, where a caption may begin.
// The returned columns have space for the entries of View::message_card.
LogGrid draw_cluster_logs(const StageCanvas& canvas, Rect area, float bottom);

// Returns the table for a challenge. It shows each node's log and variables, including its value.
Scene challenge_log_table(const sim::World& world, const View& view, Rect area);

} // namespace render
