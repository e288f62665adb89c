// The places that the top bar offers.
#pragma once

#include <memory>

#include "app/framework/ui/screen.h"

namespace app {

struct Place {
    std::string id; // in links; the catalog has "place.ID" and "place.ID.about"
    std::shared_ptr<Screen> (*make_screen)(const Workspace&);
};

// In the order of the top bar.
const std::vector<Place>& places();

} // namespace app
