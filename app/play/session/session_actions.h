// The actions on a run and its current time. Session handles them.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "app/framework/action.h"
#include "raft/core/rules.h"
#include "raft/history/highlights.h"
#include "raft/history/run.h"
#include "raft/lesson/condition.h"
#include "raft/sim/input.h"
#include "raft/sim/position.h"
#include "raft/sim/situations.h"
#include "raft/why/variation.h"

namespace app {

struct MessageTo { // a message arrives at the node
    raft::NodeId node = 0;
    friend bool operator==(const MessageTo&, const MessageTo&) = default;
};

// A rule of the paper is applied by this node, or by any node if `node` is empty.
struct RuleApplied {
    raft::Rule rule{};
    std::optional<raft::NodeId> node;
    friend bool operator==(const RuleApplied&, const RuleApplied&) = default;
};

struct PropertyViolated { // one of the five properties of Figure 3 is violated
    friend bool operator==(const PropertyViolated&, const PropertyViolated&) = default;
};

class CodeLibrary;
struct LineExecuted { // a node executes this line of the listing
    std::string id;
    const CodeLibrary* library = nullptr; // it must outlive the search
    friend bool operator==(const LineExecuted&, const LineExecuted&) = default;
};

// The targets that the user can seek to, other than the next row of the event list.
using SearchTarget =
    std::variant<history::EventKind, MessageTo, RuleApplied, PropertyViolated, lesson::Condition, LineExecuted>;

struct PlayOrPause {};
struct StepToNextEvent {};
struct StepToPreviousEvent {};
struct StepToStop { // Steps to the next or previous stop (raft/history/stops.h).
    bool forward = true;
    std::set<std::uint64_t> expanded; // copied from ViewState; each step of an expanded row is a stop too
    sim::Time latest = sim::kNever;   // a step forward ends here at the latest
};
struct StepTo { // Pauses at this position. The way to a later one is played like any step.
    sim::Position position;
};
// Seeks to the next occurrence of the target, simulating further if necessary. If `immediate` is false, plays there at
// the current speed.
struct SeekForward {
    SearchTarget target;
    bool immediate = true;
    sim::Time within = 60 * sim::kSecond; // search limit, relative to the current time
};
struct SeekBackward { // Seeks to the most recent occurrence of the target.
    std::variant<history::EventKind, MessageTo, RuleApplied> target;
};
struct GoTo {
    sim::Position position;
};
struct GoToEvent { // Goes to the first position at which this event of the current branch has happened.
    std::uint64_t number = 0;
};
struct GoToStart {};
struct GoToEnd {};
struct SetSpeed { // simulated seconds per second
    double speed = 1;
};
struct Faster {};
struct Slower {};
// One user action: its inputs take effect together and are undone together.
struct ApplyInputs {
    std::vector<sim::Input> inputs; // in order

    ApplyInputs(const sim::Input& input) : inputs{input} {} // NOLINT(google-explicit-constructor): usually one input
    explicit ApplyInputs(std::vector<sim::Input> group) : inputs(std::move(group)) {}
};
// Plans a minute of crashes, partitions and writes from now on, as one undo step, and plays it at least in real time.
struct PlanRandomFaults {};
// Adds a server to all branches, unless the run has nine already. The server is not a member of the cluster, and has no
// effect until it is asked to join.
struct AddServer {};
// Returns to the branch that was replaced when the user last applied an input in the past. In a lesson, returns to the
// user's own branch.
struct RestoreBranch {};
struct ShowBranch { // Switches to another branch of the run.
    history::BranchId branch = 0;
};
struct RenameBranch { // An empty name restores the default: the branch is named after its first action.
    history::BranchId branch = 0;
    std::string name;
};
struct DeleteBranch { // Deletes the branch and its descendants. Can be undone. The root branch cannot be deleted.
    history::BranchId branch = 0;
};
struct ShowVariation { // Plays a what-if variation that the program has tried, starting at `from`.
    why::Variation variation;
    sim::Time from = 0;
    std::optional<sim::Time> until; // nullopt: keep playing
};
// Sets a bookmark on all branches, which replaces any other at the same time. Without a name, removes that one.
struct SetBookmark {
    sim::Position position;
    std::optional<std::string> name;
    bool continues_typing = false; // it is undone together with the previous change of this bookmark
};
struct CancelSeek {}; // Stops a long seek at the time it has reached.
struct Redo {};
struct UndoAll {}; // Returns to where the user first changed the run.

using SessionAction = std::variant<PlayOrPause, StepToNextEvent, StepToPreviousEvent, StepToStop, StepTo, SeekForward,
                                   SeekBackward, GoTo, GoToEvent, GoToStart, GoToEnd, SetSpeed, Faster, Slower,
                                   ApplyInputs, PlanRandomFaults, AddServer, RestoreBranch, ShowBranch, ShowVariation,
                                   RenameBranch, DeleteBranch, SetBookmark, CancelSeek, Undo, Redo, UndoAll>;
template <AlternativeOf<SessionAction> T>
inline constexpr bool kIsAction<T> = true;

// Sets up a situation. Handled by RunScreen, which finds the necessary inputs.
struct CreateSituation {
    sim::Situation situation;
};
template <>
inline constexpr bool kIsAction<CreateSituation> = true;

} // namespace app
