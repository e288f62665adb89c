// Opens files, links and pasted texts, and begins or continues runs. Each function returns the actions that show the
// result, or a notice that says what is wrong.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/play/files/open_document.h"
#include "app/play/session/run_actions.h"
#include "app/play/ui/play_state.h"

namespace app {

// --- Files, links and texts. A feature may recognize them; all others open as runs or lessons. ---

// A lesson begins at the `chapter`, or resumes.
Actions open_path(const Workspace& workspace, const std::string& path, std::optional<std::size_t> chapter);
Actions open_dropped(const Workspace& workspace, const std::vector<std::string>& paths);
Actions open_clipboard(const Workspace& workspace);
Actions open_pasted_text(const Workspace& workspace, std::string_view text);
// `visible_run` is null on a page.
Actions follow_link(const Workspace& workspace, std::string_view text, const RunScreen* visible_run);
// `opened` must not be a problem. `path` is empty for a text.
Actions show_opened(const Workspace& workspace, OpenedFile opened, const std::string& path,
                    std::optional<std::size_t> chapter);
Actions open_detour(const Workspace& workspace, std::string_view link);
// Deletes the library's copy of the open lesson, and leaves its screen.
Actions remove_lesson(const Workspace& workspace, const std::string& name);
// Opens a run in which a node of a default cluster executes the line, and the Code tab.
Actions open_code_line(const Workspace& workspace, const std::string& id);
void add_recent_file(const Workspace& workspace, const std::string& path);

// --- Runs without a file ---

Actions begin_run(const Workspace& workspace, const CreateCluster& cluster);
Actions begin_run(const Workspace& workspace, const PlayOn& run);
Actions begin_run(const Workspace& workspace, const OpenPausedRun& run);
Actions begin_run(const Workspace& workspace, const WatchRun& run);
Actions begin_run(const Workspace& workspace, const ShowRunWithLine& line);
Actions begin_run(const Workspace& workspace, const ReplayWithFlaws& change);
Actions begin_run(const Workspace& workspace, const ReplayWithRuleToggled& change);

// Returns the configuration and the inputs of the session's current branch.
file::Scenario current_branch_of(const Session& session);

// --- Recorded runs ---

// Makes the recording begin or continue with the run that has just opened. It must follow the push, because the
// previous run closes its recording then.
struct ResumeRecording : ScreenAction {
    enum class Source { NewRun, LastRun, EarlierRun, Reload };
    Source source{};
    std::string path = {}; // of an earlier run
};
void resume_recording(const Workspace& workspace, const ResumeRecording& resume);

Actions open_play(const Workspace& workspace, std::string_view run_before_reload);
Actions continue_last_run(const Workspace& workspace);
Actions continue_earlier_run(const Workspace& workspace, const std::string& path);

} // namespace app
