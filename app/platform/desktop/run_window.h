// Runs the program in a desktop window until the window closes.
#pragma once

#include "app/framework/startup_request.h"

namespace app {

// Returns the exit code.
int run_window(const StartupRequest& request);

} // namespace app
