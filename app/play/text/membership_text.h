// Says who the members are, and what a membership change waits for.
#pragma once

#include <string>

#include "raft/sim/world.h"
#include "render/scene/catalog.h"

namespace app {

// "Members: A B C".
std::string members_text(const sim::World& world, const render::Catalog& catalog);

// Returns an empty string if no change is in progress.
std::string pending_change_text(const sim::World& world, const render::Catalog& catalog);

} // namespace app
