// The line on a terminal that shows how far a long command is. It goes to standard error, and only if that is a
// terminal. It appears two seconds after the first call, so a quick command shows nothing.
#pragma once

#include <cstdint>
#include <string_view>

namespace app {

// Sets the text: "playing: 37%, 12 s", or "explaining: 12 s" if `total` is 0. A thread draws it, so the seconds go on
// between calls. A call is cheap enough for each turn of a loop.
void show_progress(std::string_view activity, std::uint64_t done = 0, std::uint64_t total = 0);

// Like show_progress("reading"), except for standard input, where somebody may be typing.
void show_reading(std::string_view path);

// Erases the line. The functions of report.h call this before they write, and so does the end of every command.
void end_progress();

} // namespace app
