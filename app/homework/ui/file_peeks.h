// Finds out whether the files that the user opens are hand-ins. If that takes long, it goes on in the background.
#pragma once

#include "app/framework/feature.h"

namespace app {

// Returns the action that opens the files as hand-ins, at once or later. Files without any are opened as a run or a
// lesson, unless `are_for_marking` is set. Returns nullopt if that is known at once, and is left to the caller.
std::optional<Action> peek_at_files(const Workspace& workspace, std::vector<std::string> paths, bool are_for_marking);

std::unique_ptr<Service> make_peek_service(const Workspace& workspace);

} // namespace app
