// The dialogs of Play, and the subjects of its notices (Notice::subject).
#pragma once

#include <cstdint>

#include "app/framework/overlays.h"

namespace app {

// A dialog may open in front of any screen, so it concerns the run that was shown last.
enum class PlayDialog : std::uint8_t { NewCluster, Timing, RunUntil, BreakIt, Film, Slides, SaveLesson, ShowOfHands };
template <>
inline constexpr bool kIsDialog<PlayDialog> = true;

// The notice has a button that switches to this branch.
enum class OfferedBranch : std::uint8_t {
    Replaced, // by an action in the past
    Users,    // the user has left it to return to a lesson
};

struct LessonResumed {}; // The notice says at which step a lesson goes on.

} // namespace app
