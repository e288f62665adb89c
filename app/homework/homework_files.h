// Recognizes assignments and hand-ins among what the user opens. What happens with them depends on the top screen.
#pragma once

#include "app/framework/feature.h"
#include "app/homework/download_reader.h"

namespace app {

struct OpenAssignment : ScreenAction {
    Assignment assignment;
    std::string path = {}; // of its file, if it has one
};

struct SortedPaths {
    std::optional<std::string> assignment; // the first file that is a lesson
    std::vector<std::string> others;
};

struct OpenHandIns : ScreenAction {
    SortedPaths paths;                     // the others may include a gradebook
    std::string pasted_text;               // takes the place of the paths
    std::vector<std::string> fingerprints; // the commonest among the first hand-ins; several if they tie
    // Is set if there is only one hand-in. It may be that of a student who wants to continue.
    std::optional<HandIn> lone_hand_in;
};

// These three are the FileTypes of homework.
std::optional<Action> hand_ins_in_files(std::span<const std::string> paths);
std::optional<Action> hand_ins_in_text(std::string_view text);
std::optional<Action> assignment_in_lesson(const Workspace& workspace, const lesson::Lesson& lesson,
                                           const std::string& path);

// Returns whether the paths are a single file, which is a lesson or a web page with one.
bool is_one_assignment(std::span<const std::string> paths);

// Returns nullopt if the files have neither hand-ins nor a gradebook, unless they `are_for_marking`.
Resumable<std::optional<OpenHandIns>> peek_at_hand_ins(std::vector<std::string> paths, bool are_for_marking);

} // namespace app
