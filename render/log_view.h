// The log view: the large table of all logs with its legend, which can take the place of the nodes on the stage.
#pragma once

#include "raft/sim/world.h"
#include "render/geometry.h"
#include "render/log_table.h"
#include "render/view.h"

namespace render {

// The lower right corner stays free for the window's buttons.
LogTable log_view(const sim::World& world, const View& view, Rect area);

} // namespace render
