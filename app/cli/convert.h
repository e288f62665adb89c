// The command `convert`: converts logs of other programs to the format of docs/events.md.
#pragma once

#include "app/cli/options.h"

namespace app {

// Returns the exit code.
int convert_log(const ConvertOptions& options);

} // namespace app
