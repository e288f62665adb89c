// A small picture of a world for a card: its nodes, or its logs if those say more.
#pragma once

#include "raft/sim/world.h"
#include "render/scene/scene.h"
#include "render/scene/theme.h"

namespace render {

// Returns how much the picture of this world differs from that of an idle cluster, from 0 up. The moment with the
// highest value is used for the thumbnail of a run.
int thumbnail_interest(const sim::World& world);

// All sizes follow from the height of `area`, which should be about three quarters of its width.
Scene thumbnail_scene(const sim::World& world, const Theme& theme, Rect area);

} // namespace render
