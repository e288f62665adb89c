// The actions of Play with which the program starts. Links use most of them too. The program
// includes no other actions of Play, so this header also passes on two that are defined elsewhere.
#pragma once

#include <memory>
#include <string>

#include "app/play/files/open_document.h"
#include "app/play/lesson/lesson_actions.h" // for GoToStep
#include "app/play/session/view_actions.h"  // for AskWhyNot

namespace app {

// Shows a file that was read before the window opened.
struct OpenFirstFile : ScreenAction {
    std::shared_ptr<OpenedFile> contents; // the handler takes them, so that a large file is not copied
    std::string path;                     // may be empty
};
// Opens the place Play with the run from before a reload, or else with that of the last session.
struct OpenPlay : ScreenAction {
    std::string run_before_reload; // a scenario file; may be empty
};
struct PauseAt : ScreenAction { // A lesson ignores this.
    sim::Position position;
};
struct AddRecentFile : ScreenAction { // Ignores an empty path, standard input and shipped files.
    std::string path;
};

} // namespace app
