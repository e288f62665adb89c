// Tells the user which letter a run has given to each node that had another name in a trace or in typed logs.
#pragma once

#include <span>
#include <string>

#include "render/catalog.h"

namespace app {

// Returns "A = leader, B = (a)". `names` is indexed by node, and empty names are left out.
std::string letters_text(std::span<const std::string> names, const render::Catalog& catalog);

} // namespace app
