// What Play does in front of every screen: it reads the keys, opens and saves files, keeps the recording, and runs the
// film and the search of "Break it".
#pragma once

#include "app/framework/ui/service.h"

namespace app {

// Requires PlayState.
std::unique_ptr<Service> make_play_service(const Workspace& workspace);

} // namespace app
