// Short labels for the user's inputs, for the timeline and other places with little space.
#pragma once

#include <span>
#include <string>

#include "raft/sim/input.h"
#include "raft/sim/network.h"
#include "render/scene/catalog.h"

namespace render {

// A short label for an input: "cut A B | C D E", "C crashes", "SET 5".
std::string input_label(const sim::Input& input, int nodes, const Catalog& catalog);

// A short label for an input group. `after`: which nodes can reach each other after these inputs.
std::string input_group_label(std::span<const sim::Input> inputs, int nodes, const sim::Groups& after,
                              const Catalog& catalog);

// These describe the input, whose node has the name `node`.
std::string own_timing_text(const std::string& node, const sim::SetOwnTimeout& input, const Catalog& catalog);
std::string own_timing_text(const std::string& node, const sim::SetOwnDiskTime& input, const Catalog& catalog);

} // namespace render
