// What is known about the log from which an imported trace was made.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "raft/sim/time.h"

namespace sim::inline abi {

struct TraceSource {
    // Something that the user should know, such as what was left out.
    struct Note {
        std::string id;   // selects a translation, which is filled with `values`
        std::string text; // in English
        std::vector<std::string> values = {};
    };

    // What people call each node. There may be fewer labels than nodes.
    std::vector<std::string> labels = {};
    // What the log's own clock showed at time 0, in microseconds since 1970 in that clock's time zone.
    std::optional<Time> clock_start = {};
    // What the converter could only guess. No property that depends on it is judged.
    bool doubts_leaders = false;  // who led which term
    bool doubts_states = false;   // all else
    std::vector<Note> notes = {}; // the most important first
};

} // namespace sim::inline abi
