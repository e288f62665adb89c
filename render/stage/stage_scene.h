// Draws the stage: nodes, links, messages, clients, logs and faults of a world. A pure function: the same world, view
// and area give the same scene.
#pragma once

#include "raft/sim/world.h"
#include "render/scene/scene.h"
#include "render/scene/view.h"
#include "render/stage/node_layout.h"

namespace render {

// The space in em between the table of logs and the edges of View::log_panel.
inline constexpr float kLogPanelMargin = 0.6F;

// Returns the height in pixels of a column with the table of logs above View::message_card, if the table's rows are
// `pitch` em apart.
float card_column_height(const View& view, int nodes, float width, float pitch);
// Returns whether a column of this size can hold both, if necessary with smaller text.
bool fits_card_column(const View& view, int nodes, Point size);
// Returns the width of the table of logs beside the ring, or 0 if a stage of this size is too narrow for that.
float table_width_beside_ring(Point size, float em);

Scene stage_scene(const sim::World& world, const View& view, Rect area);

// The same for repeated calls, such as once per frame: `layout_cache` keeps the layout as long as it does not change.
Scene stage_scene(const sim::World& world, const View& view, Rect whole_area, LayoutCache& layout_cache);

} // namespace render
