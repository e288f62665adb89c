// What the screens of all runs share with each other, and with the service of Play.
#pragma once

#include <memory>

#include "app/framework/workspace.h"
#include "app/play/code/listing.h"
#include "app/play/files/autosave.h"
#include "app/play/files/scenario_library.h"
#include "app/play/session/view_state.h"

namespace app {

class RunScreen;

struct PlayState {
    explicit PlayState(const Workspace& workspace)
        : scenarios(workspace.assets),
          code(workspace.assets),
          autosave(workspace.folders.autosave_file(), workspace.offers_last_run),
          recent_files(workspace.folders.recent_file()) {}

    ScenarioLibrary scenarios;
    CodeLibrary code;
    Autosave autosave;
    RecentFiles recent_files;
    ViewState view_state;
    // The run that is shown, or was shown last. Before the user has opened one, it is a new cluster.
    std::shared_ptr<RunScreen> run;
    // The place Play keeps the latest simulated run, even after a lesson or an imported trace has been shown.
    std::shared_ptr<RunScreen> sandbox;
};

PlayState& play_state(const Workspace& workspace);

// Returns the session of PlayState::run, for a page that offers to do something with it.
const Session& last_session(const Workspace& workspace);

// Returns the run that the place Play shows.
std::shared_ptr<RunScreen> run_of_place(const Workspace& workspace);

// The address of Play does not say which run it shows, and the last recording may be that of another tab. So a tab that
// has this address keeps the returned scenario file during a reload.
std::string run_for_reload(const Workspace& workspace);

} // namespace app
