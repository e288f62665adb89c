#include "app/play/ui/play_state.h"

#include "app/play/ui/run_screen.h"

namespace app {

PlayState& play_state(const Workspace& workspace) {
    return workspace.shared.get<PlayState>();
}

const Session& last_session(const Workspace& workspace) {
    return play_state(workspace).run->document().session();
}

std::shared_ptr<RunScreen> run_of_place(const Workspace& workspace) {
    PlayState& play = play_state(workspace);
    if (play.run->is_sandbox()) return play.run;
    if (!play.sandbox) play.sandbox = std::make_shared<RunScreen>(workspace);
    return play.sandbox;
}

std::string run_for_reload(const Workspace& workspace) {
    const Session& session = last_session(workspace);
    const sim::Time at = session.seek_target().value_or(session.now());
    return file::write_compactly(session.recording_until({at, session.position().actions}));
}

} // namespace app
