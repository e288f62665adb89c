// Chooses the moment of a lesson or a run that its card shows.
#pragma once

#include "app/play/files/open_document.h"

namespace app {

// Plays the lesson or run, and returns its most interesting world. Returns nullopt for any other file.
std::optional<sim::World> card_picture(const OpenedFile& opened);

} // namespace app
