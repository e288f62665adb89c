// The caption of a stop (raft/history/stops.h): what the nodes have just done, in the words of a lecturer.
#pragma once

#include "app/play/text/caption_text.h"
#include "raft/history/run.h"

namespace app {

// Requires Stops::has_event_at(position.at). It replays the run up to that time, and reveals nothing later.
Caption caption_of_stop(const history::Run& run, history::BranchTime position, const render::Catalog& catalog);

} // namespace app
