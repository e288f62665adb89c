// Opens or writes files in front of any screen, if that takes longer than a frame. A notice shows meanwhile, and
// closing it cancels the work.
#pragma once

#include "app/framework/feature.h"
#include "app/practice/assignment_files.h"
#include "app/system/resumable.h"

namespace app {

// Returns the action that opens the files as hand-ins, at once or later. Files without any are opened as a run or a
// lesson, unless `are_for_marking` is set. Returns nullopt if that is known at once, and is left to the caller.
std::optional<Action> peek_at_files(const Workspace& workspace, std::vector<std::string> paths, bool are_for_marking);

// Returns the action that asks where to save the file, at once or when it is written. The user may leave the screen
// meanwhile, so `writing` must not refer to anything that a screen can change.
Action offer_when_written(const Workspace& workspace, Resumable<ExportedText> writing);

std::unique_ptr<Service> make_background_job_service(const Workspace& workspace);

} // namespace app
