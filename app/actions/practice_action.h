// The actions of the practice screen. Practice handles them, except for those that need the run or the platform.
#pragma once

#include <array>
#include <optional>
#include <set>
#include <string>
#include <variant>

#include "raft/lesson/task.h"

namespace app {

// Those from NewAssignment on are for teachers.
enum class PracticePage : std::uint8_t { Home, Assignment, Task, Logs, NewAssignment, NewChallenge, Marks };

struct ShowPractice {
    PracticePage page = PracticePage::Home;
};

// --- Tasks ---

struct OpenTask {
    std::size_t index = 0;
    bool is_shipped = true; // otherwise of the open assignment
};
struct OpenRandomQuestion {
    lesson::QuestionKind kind{};
};
struct GiveAnswer { // A word of practice::Answer, or a prediction.
    std::string text;
    bool with_reply = false; // after delivering a request, deliver its reply too
};
struct UndoAnswer {};
struct RestartTask {};
struct AskForHint {};
struct ContinueTask {}; // Goes on to the next question or task.
struct WatchAnswer {};  // Plays the run that shows the answer to a question.
struct SetStudent {
    std::string name;
};

// --- Logs from a question ---

struct EditLogs {
    std::string text;
};
struct SelectLogEntry {
    raft::NodeId node = 0;
    raft::Index index = 0;
};
struct SelectRepair {
    raft::NodeId leader = 0;
    raft::NodeId follower = 0;
};
enum class LogsRun : std::uint8_t { Origin, Loss, Repair };
struct WatchLogsRun {
    LogsRun run{};
};
struct StartClusterFromLogs {};

// --- For teachers ---

struct AssignmentDraft {
    std::string title;
    std::set<std::size_t> challenges;                           // indexes of shipped ones
    std::array<int, lesson::kQuestionKinds.size()> questions{}; // how many of each kind
    int worksheets = 4;                                         // the number of variants
    friend bool operator==(const AssignmentDraft&, const AssignmentDraft&) = default;
};

struct ChallengeDraft {
    std::string title;
    std::size_t goal = 0; // index into offered_goals()
    lesson::Challenge::Moves moves{.timeouts = true, .writes = true, .restarts = true};
    friend bool operator==(const ChallengeDraft&, const ChallengeDraft&) = default;
};

struct TryDraft {}; // Opens the assignment or challenge that is being made, as a student sees it.
struct ClearHandIns {};

struct ExportPractice {
    enum class What : std::uint8_t { Draft, HandIn, Marks, Worksheets, Key };
    enum class To : std::uint8_t { File, Clipboard, Link };
    What what{};
    To to = To::File;
};

using PracticeAction =
    std::variant<ShowPractice, OpenTask, OpenRandomQuestion, GiveAnswer, UndoAnswer, RestartTask, AskForHint,
                 ContinueTask, SetStudent, EditLogs, SelectLogEntry, SelectRepair, WatchLogsRun, StartClusterFromLogs,
                 AssignmentDraft, ChallengeDraft, TryDraft, ClearHandIns, ExportPractice, WatchAnswer>;

} // namespace app
