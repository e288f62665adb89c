// The actions of the practice screen. Practice handles them, except for those that need the run or the platform.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "raft/lesson/lesson.h"

namespace app {

// Those from NewAssignment on are for teachers.
enum class PracticePage : std::uint8_t { Home, Assignment, Task, Logs, NewAssignment, NewChallenge, Marks, Review };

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
    std::string name; // empty: nobody's work is open
};
struct ResolveConflicts { // Between the answers on this device and those of an opened hand-in.
    bool takes_hand_in = false;
};
struct ContinueHomework {
    std::string fingerprint; // of one in Practice::unfinished_homework()
};
struct DismissHomework { // Stops offering it. The answers stay.
    std::string fingerprint;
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

struct DraftTask {
    std::string id;
    int points = 1;
    // These are JSON, so that the editor keeps whatever a teacher has written by hand.
    std::string step;
    std::string world = "{}";
    std::string chapter = {}; // without its world and steps; empty for an added task
    friend bool operator==(const DraftTask&, const DraftTask&) = default;
};

struct AssignmentDraft {
    lesson::Texts title;
    lesson::Texts instructions;
    lesson::SignIn sign_in = lesson::SignIn::Name;
    std::vector<DraftTask> tasks;
    int worksheets = 4; // the number of variants
    friend bool operator==(const AssignmentDraft&, const AssignmentDraft&) = default;
};

struct EditAssignment {
    enum class Which : std::uint8_t {
        New,          // unless the editor has unsaved changes
        Marked,       // the one whose hand-ins are being marked
        Copy,         // of the one in the editor, with another id
        WithChallenge // the one in the editor, with the challenge that is being made
    };
    Which which = Which::New;
};

struct ChallengeDraft {
    std::string title;
    std::size_t goal = 0; // index into offered_goals()
    lesson::Challenge::Moves moves{.timeouts = true, .writes = true, .restarts = true};
    friend bool operator==(const ChallengeDraft&, const ChallengeDraft&) = default;
};

struct TryDraft {}; // Opens the assignment or challenge that is being made, as a student sees it.
struct UndoEdit {};
struct ClearHandIns {};
struct ChooseHandIn {}; // Lets the reviewed one count.
struct ChooseGradeColumn {
    std::string header; // see Marking::choose_column
};
struct ReviewWork {
    std::size_t row = 0; // of Marking::rows()
    std::size_t task = 0;
};

struct ExportPractice {
    enum class What : std::uint8_t {
        Challenge,
        TeacherCopy,
        StudentCopy,
        Worksheets,
        Key,
        HandIn,
        Marks,
        MarksWithDecimalComma,
        Gradebook,
        Feedback,
        ReviewedFeedback
    };
    enum class To : std::uint8_t { File, Clipboard, Link };
    What what{};
    To to = To::File;
};

using PracticeAction =
    std::variant<ShowPractice, OpenTask, OpenRandomQuestion, GiveAnswer, UndoAnswer, RestartTask, AskForHint,
                 ContinueTask, SetStudent, EditLogs, SelectLogEntry, SelectRepair, WatchLogsRun, StartClusterFromLogs,
                 AssignmentDraft, ChallengeDraft, TryDraft, ClearHandIns, ExportPractice, WatchAnswer, ContinueHomework,
                 EditAssignment, ChooseGradeColumn, ReviewWork, UndoEdit, ChooseHandIn, ResolveConflicts,
                 DismissHomework>;

} // namespace app
