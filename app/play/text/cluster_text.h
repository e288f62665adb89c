// Short statements about a whole cluster, for the list of branches and for menus.
#pragma once

#include <string>
#include <string_view>

#include "raft/sim/world.h"
#include "render/scene/catalog.h"

namespace app {

// "A leads, 3 committed at 1.200 s".
std::string cluster_outcome_text(const sim::World& world, const render::Catalog& catalog);

// The key that says why no partition can be arranged around the leader. Requires that none can.
std::string_view no_leader_partition_key(const sim::World& world);

// Says why delivering the message would have no effect on its receiver. Requires that it would have none.
std::string undeliverable_text(const sim::InFlight& message, const render::Catalog& catalog);

} // namespace app
