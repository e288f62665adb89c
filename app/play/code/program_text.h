// The listing as a file that the user takes home.
#pragma once

#include <string>

#include "app/play/code/listing.h"
#include "render/scene/catalog.h"

namespace app {

inline constexpr const char* kProgramFileName = "raft.py";

// Returns the whole Python file. Comments explain the methods and conditions, and mark what a flaw has changed.
std::string program_text(const Listing& listing, const render::Catalog& catalog);

// Returns one sentence about the line, with its section of the paper. For a line that a flaw has added, it is about
// the flaw.
std::string sentence_of(const CodeLine& line, const render::Catalog& catalog);

} // namespace app
