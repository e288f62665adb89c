// Draws the stage: nodes, links, messages, clients, logs and faults of a world. A pure function: the same world, view
// and area give the same scene.
#pragma once

#include "raft/sim/world.h"
#include "render/scene/scene.h"
#include "render/scene/view.h"
#include "render/stage/node_layout.h"
#include "render/stage/stage_areas.h"

namespace render {

Scene stage_scene(const sim::World& world, const View& view, Rect area);

// The same for repeated calls, such as once per frame: `layout_cache` keeps the layout as long as it does not change.
Scene stage_scene(const sim::World& world, const View& view, Rect area, LayoutCache& layout_cache);

// The same for a caller that has divided the area already, with this view.
Scene stage_scene_in(const sim::World& world, const View& view, const StageAreas& areas, LayoutCache& layout_cache);

// Returns where that scene has its nodes. The areas must have a ring.
const StageLayout& ring_layout(const sim::World& world, const View& view, const StageAreas& areas,
                               LayoutCache& layout_cache);

} // namespace render
