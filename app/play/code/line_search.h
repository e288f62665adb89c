// Finds the steps in which a node executes a line of the listing.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "app/play/code/listing.h"
#include "app/play/code/node_step.h"
#include "raft/file/scenario/scenario.h"

namespace app {

// Returns false for a step that is outside the listing.
bool executes_line(const CodeLibrary& library, const NodeStep& step, std::string_view id);

// Returns the first time up to `until` at which a node of the scenario executes the line. The first start of the nodes
// does not count.
std::optional<sim::Time> first_execution(const CodeLibrary& library, const file::Scenario& scenario, sim::Time until,
                                         std::string_view id);

} // namespace app
