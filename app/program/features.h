// The features that the program is built with.
#pragma once

#include "app/framework/feature.h"

namespace app {

const std::vector<Feature>& features();

// Returns the places of all features, in the order of the top bar.
const std::vector<Place>& places();

} // namespace app
