// The actions that open another run, or save or export the one that was shown last. They work on every screen, so
// PlayService handles them.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "app/framework/action.h"
#include "raft/core/rules.h"
#include "raft/explore/flaws.h"
#include "raft/file/scenario/scenario.h"
#include "raft/lesson/compile.h"

namespace app {

// --- Opening ---

struct ShowRun {};     // Returns from a page to the run that was shown last.
struct CreateCluster { // opens a new run
    sim::Config config;
    int loss_percent = 0; // message loss from the start of the run
};
struct PlayOn { // Opens a run that has been playing elsewhere, at the time `at`.
    sim::Config config;
    std::vector<sim::TimedInput> inputs;
    sim::Time at = 0;
};
struct OpenPausedRun { // Opens a run that has no file.
    file::Scenario scenario;
};
struct WatchRun { // Opens a run and plays this part of it, at a speed that suits its length.
    file::Scenario scenario;
    sim::Range part;
};
struct WatchLesson { // Opens a lesson that has no file.
    lesson::CompiledLesson lesson;
};
struct ContinueLastRun {};
struct ContinueEarlierRun { // Continues an autosaved run chosen from the menu.
    std::string path;
};
// Opens a new run with the same cluster and inputs, in which this rule is disabled or re-enabled.
struct ReplayWithRuleToggled {
    raft::Rule rule{};
};
// Opens a new run with the same cluster and inputs, and with exactly these disabled rules and mistakes.
struct ReplayWithFlaws {
    explore::Flaws flaws;
};
// Opens a counterexample, after a search if none is stored.
struct ShowWhatBreaks {
    explore::Flaws flaws;
    bool from_here = false; // the counterexample continues the open run
};
struct CancelSearch {};
struct ShowRunWithLine { // Opens a run at a moment in which a node executes this line of the listing.
    std::string id;
};

// --- Saving and exporting ---

struct CopyRun {};  // Copies the run as text, with all its branches.
struct RecordFilm { // .mp4, .webm or .gif
    std::string path;
    sim::Time from = 0;
    sim::Time to = 0;
    double speed = 0; // simulated seconds per second of the film
    bool has_captions = false;
};
struct StopFilm {};   // Cancels the recording without writing a file.
struct SaveSlides {   // Saves a picture of each stop in the range, or of each step of a lesson.
    std::string path; // a folder, or a name that ends in .zip
    sim::Range range = {};
};
struct SaveProgram { // Offers the listing of a cluster with these options as a Python file.
    raft::Options options;
};
struct ReadLesson {}; // Opens or saves the reading page of the lesson.

using RunAction = std::variant<ShowRun, CreateCluster, PlayOn, OpenPausedRun, WatchRun, WatchLesson, ContinueLastRun,
                               ContinueEarlierRun, ReplayWithRuleToggled, ReplayWithFlaws, ShowWhatBreaks, CancelSearch,
                               ShowRunWithLine, CopyRun, RecordFilm, StopFilm, SaveSlides, SaveProgram, ReadLesson>;
template <AlternativeOf<RunAction> T>
inline constexpr bool kIsAction<T> = true;

} // namespace app
