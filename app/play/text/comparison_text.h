// Builds the rows of a short table that shows how two branches of a run differ at one time.
#pragma once

#include <string>
#include <vector>

#include "raft/sim/world.h"
#include "render/scene/catalog.h"

namespace app {

struct ComparedRow {
    std::string label;
    std::string current;
    std::string other;
};

// Compares the leaders, the values of the state machines and each request; rows whose two sides are equal are left out.
// The requests that are in no log come first; the others follow by descending last index.
std::vector<ComparedRow> compare_worlds(const sim::World& current, const sim::World& other,
                                        const render::Catalog& catalog);

} // namespace app
