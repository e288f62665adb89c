// Goes on opening or writing a file in later frames, if that takes long.
#pragma once

#include "app/framework/feature.h"
#include "app/practice/assignment_files.h"
#include "app/system/resumable.h"

namespace app {

// Returns the action that opens the files as hand-ins, at once or later. Files without any are opened as a run or a
// lesson, unless `are_for_marking` is set. Returns nullopt if that is known at once, and is left to the caller.
// A notice shows meanwhile, and closing it cancels the opening.
std::optional<Action> peek_at_files(const Workspace& workspace, std::vector<std::string> paths, bool are_for_marking);

// Returns the action that asks where to save the file, at once or when it is written. A dialog shows meanwhile, so that
// the question interrupts nothing else. Closing it cancels the writing.
Action offer_when_written(Resumable<ExportedText> writing);

std::unique_ptr<Service> make_background_job_service(const Workspace& workspace);

} // namespace app
