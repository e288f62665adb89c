// What the command line or the link asks the program to show first.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "raft/sim/time.h"

namespace app {

// A default-constructed request just opens the window.
struct StartupRequest {
    std::optional<std::string> file;     // a scenario or lesson to open; "-" is standard input
    std::optional<std::uint64_t> step;   // the number of the lesson step to start at
    std::optional<sim::Time> at;         // the moment of the scenario to begin at, paused
    std::optional<std::string> language; // overrides the user's setting for this launch
    std::optional<bool> dark;            // likewise
    bool present = false;                // large text for a projector
    bool is_embedded = false;            // in a frame of another web page
    bool prefers_dark = false;           // the system preference; applies until the user chooses a setting here
    bool prefers_reduced_motion = false; // likewise
    std::optional<std::string> picture;  // render the window once into this PNG file and exit, instead of showing it
    std::string run_before_reload;       // in a browser; see run_for_reload() of Play
};

} // namespace app
