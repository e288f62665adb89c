// The data that the timeline shows between two times: roles, inputs, elections, partitions, requests, and the messages
// if there are not too many.
#pragma once

#include <vector>

#include "raft/history/history.h"
#include "render/timeline/messages.h"

namespace render {

// Valid until the history grows.
struct Timeline {
    const history::Outline* outline = nullptr;
    const history::Operations* operations = nullptr;
    sim::Time known_until = 0; // the run has been simulated up to this time
    sim::Time to = 0;          // the end of the visible part
    // True if the visible range is short enough to show each message. Otherwise `messages` is empty, and the outline
    // provides message counts.
    bool detailed = true;
    Messages messages;
    bool is_imported = false; // the run is a trace of another program
};

// Lets timeline_of() read the messages once per event, and not in every frame.
struct MessageCache {
    history::Identity branch;
    std::pair<std::uint64_t, std::uint64_t> events; // the numbers of the events that were read, as a half-open range
    Messages messages;
};

Timeline timeline_of(const history::History& history, sim::Time from, sim::Time to, MessageCache* cache = nullptr);

} // namespace render
