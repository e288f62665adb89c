// What the screens of all runs share with each other and with the program.
#pragma once

#include <memory>

#include "app/framework/workspace.h"
#include "app/play/files/autosave.h"
#include "app/play/files/scenario_library.h"
#include "app/play/session/view_state.h"

namespace app {

class RunScreen;

struct PlayState {
    PlayState(const Workspace& workspace, bool offers_last_run)
        : scenarios(workspace.assets), autosave(workspace.folders.autosave_file(), offers_last_run) {}

    ScenarioLibrary scenarios;
    Autosave autosave;
    ViewState view_state;
    // The run that is shown, or was shown last. Before the user has opened one, it is a new cluster.
    std::shared_ptr<RunScreen> run;
};

PlayState& play_state(const Workspace& workspace);

// Returns the session of PlayState::run, for a page that offers to do something with it.
const Session& last_session(const Workspace& workspace);

} // namespace app
