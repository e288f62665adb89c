// The command `film`.
#pragma once

#include "app/cli/options.h"
#include "app/io/media_writer.h"

namespace app {

// Records a part of a run, or steps of a lesson. Returns the exit code.
int film(const FilmOptions& options, const FilmWriterFactory& start);

} // namespace app
