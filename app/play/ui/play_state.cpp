#include "app/play/ui/play_state.h"

#include "app/play/ui/run_screen.h"

namespace app {

PlayState& play_state(const Workspace& workspace) {
    return workspace.shared.get<PlayState>();
}

const Session& last_session(const Workspace& workspace) {
    return play_state(workspace).run->document().session();
}

} // namespace app
