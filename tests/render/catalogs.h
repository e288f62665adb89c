// The catalogs that the program ships, for tests that lay out real text.
#pragma once

#include <string>

#include "render/scene/catalog.h"

namespace render_tests {

// "en" or "zh".
const render::Catalog& catalog_for(const std::string& language);

} // namespace render_tests
