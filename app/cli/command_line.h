// Parses the command line. Runs its commands, such as `run` and `shot`; the caller opens the window.
#pragma once

#include <variant>

#include "app/actions/startup_request.h"
#include "app/io/media_writer.h"

namespace app {

// Exit codes.
inline constexpr int kExitSuccess = 0;
inline constexpr int kExitCheckFailed = 1; // a property of Raft was violated, or a check failed
inline constexpr int kExitBadInput = 2;    // bad usage, bad input, or an output that cannot be written

// Runs the command and returns its exit code, or returns the request to open the window. Writes each error as one line
// to standard error.
std::variant<int, StartupRequest> command_line(int argc, const char* const* argv, const PngPainter& paint_png,
                                               const FilmWriterFactory& start_film = {});

} // namespace app
