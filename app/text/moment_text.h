// The text of everything that happens at one time of a run.
#pragma once

#include <string>
#include <vector>

#include "app/text/event_text.h"
#include "raft/history/history.h"

namespace app {

struct MomentText {
    std::vector<Sentence> said;    // in order; mostly one for each node, client and input
    std::vector<std::string> also; // titles of the less important events of the same nodes
    std::string op;         // the command of the entry in the most important event, such as "SET 5"; may be empty
    bool has_input = false; // the user did something
};

// `minor_ones`: include heartbeats and other minor events.
MomentText text_of_moment(const sim::History& history, sim::Time at, bool minor_ones, const render::Words& words);

} // namespace app
