// Lets a cache outlive the frames in which only time passes.
#pragma once

#include <cstdint>

#include "raft/sim/capabilities.h"
#include "raft/sim/world.h"

namespace app {

// Two worlds of one branch that have the same version differ only in their time.
struct WorldVersion {
    std::uint64_t events = 0;
    sim::Time now = 0; // only in an imported trace, which may change a node without an event

    friend bool operator==(const WorldVersion&, const WorldVersion&) = default;
};

inline WorldVersion version_of(const sim::World& world) {
    return {world.events, sim::Capabilities(world).knows_all_events() ? 0 : world.now};
}

} // namespace app
