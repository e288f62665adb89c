// Lists the settings that differ from the defaults, such as message loss, other latencies or a disabled rule. They are
// shown under the stage, so that a viewer who joins late knows the conditions of the run.
#pragma once

#include <string>
#include <vector>

#include "raft/sim/config.h"
#include "raft/sim/world.h"
#include "render/scene/catalog.h"

namespace app {

// Describes what a timing makes unlikely or impossible.
std::string timing_warning_text(const sim::TimingWarning& warning, const render::Catalog& catalog);

// Returns the warnings about this timing in a running cluster. Returns none if more than the timing affects the
// outcome: a per-link latency, a clock at another speed, a disabled rule, or manual mode.
std::vector<sim::TimingWarning> timing_warnings(const sim::World& world, const sim::Timing& timing);

// Returns one text per unusual setting; none if all settings have their defaults.
std::vector<std::string> unusual_settings(const sim::World& world, const render::Catalog& catalog);

// Returns whether any link has a latency of its own.
bool has_link_latencies(const sim::World& world);

} // namespace app
