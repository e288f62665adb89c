// What a user can ask for. Panels read constant state and return actions. Each action is a value for the one part of
// the program that handles it; nothing else changes the state.
#pragma once

#include <any>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "app/actions/notice.h"
#include "app/actions/request_form.h"
#include "app/actions/search_target.h"
#include "app/actions/side_tabs.h"
#include "raft/check/property.h"
#include "raft/history/run.h"
#include "raft/sim/input.h"
#include "raft/sim/set_pieces.h"
#include "raft/sim/time.h"
#include "raft/why/claim.h"
#include "raft/why/variation.h"
#include "render/put_away.h"
#include "render/scene.h"

namespace app {

// The run and its time: to Session.
struct PlayOrPause {};
struct StepToNextEvent {};
struct StepToPreviousEvent {};
struct StepAlongRows { // of the event list
    bool forward = true;
    std::set<std::uint64_t> unfolded; // as ViewState has them
};
// Goes to the first moment at which this happens, known or not; without `at_once` it plays there at the set speed.
struct GoOnTo {
    SearchTarget what;
    bool at_once = true;
    sim::Time within = 60 * sim::kSecond; // from now on
};
struct GoBackTo { // the last time
    std::variant<sim::EventKind, MessageTo, RuleApplied> what;
};
struct GoTo {
    sim::Time at = 0;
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

    ApplyInputs(const sim::Input& input) : inputs{input} {} // NOLINT(google-explicit-constructor): mostly it is one
    explicit ApplyInputs(std::vector<sim::Input> several) : inputs(std::move(several)) {}
};
struct RestoreFuture {}; // that the last input in the past replaced; in a lesson: the user's own future
struct ShowFuture {      // another future of the run
    sim::BranchId branch = 0;
};
struct NameFuture { // with an empty name, the future is named after its first action again
    sim::BranchId branch = 0;
    std::string name;
};
struct DeleteFuture { // and all futures that branch off from it. Can be undone. The first one cannot be deleted
    sim::BranchId branch = 0;
};
struct SeeFuture { // a future that the program has tried: with another action in it, played from there on
    why::Variation variation;
    sim::Time from = 0;
    std::optional<sim::Time> until; // nothing: it goes on
};
struct SetBookmark { // at this time in all futures; without a name, removes the bookmark
    sim::Time at = 0;
    std::optional<std::string> name;
};
struct StopHere {}; // ends a long way to another time
struct Undo {};     // the last action that changed the run
struct Redo {};

using SessionAction = std::variant<PlayOrPause, StepToNextEvent, StepToPreviousEvent, StepAlongRows, GoOnTo, GoBackTo,
                                   GoTo, GoToStart, GoToEnd, SetSpeed, Faster, Slower, ApplyInputs, RestoreFuture,
                                   ShowFuture, SeeFuture, NameFuture, DeleteFuture, SetBookmark, StopHere, Undo, Redo>;

// How the run is looked at: to ViewState.
enum class HelpPage { Keys, Mouse, Signs, Words };
enum class Dialog { None, Open, Save, Export, ExportStage, Film, Help, NewCluster, Timing, RunUntil };

// The pictures whose things react to the mouse. Side: words in the side panel about things in the others.
enum class Picture { Stage, StageBeside, Logs, Roles, Timeline, Side };
struct Select {
    std::optional<render::Target> target;
    Picture in = Picture::Stage; // messages of another future are others, though numbered alike
    bool opens_card = false;     // beside the node on the stage
};
struct CloseNodeCard {};
struct ToggleSelected { // adds the node to the selection, or removes it
    raft::NodeId node = 0;
};
struct SelectNodes { // in addition to the selected ones
    raft::NodeSet nodes;
};
struct Hover { // the thing under the mouse or the keyboard focus, if any
    std::optional<render::Target> target;
    Picture in = Picture::Stage;
};
struct OpenMenu { // of a thing; without one, of the stage
    std::optional<render::Target> target;
    std::optional<raft::NodeId> node = {}; // for the menu of a moment: the node of the event
};
struct ShowTab {
    Tab tab = Tab::Events;
};
struct AskWhyNot { // without a claim, the tab explains events again
    std::optional<why::Claim> claim;
};
struct ShowNextTab {}; // a panel without room of its own opens, shows the next tab, and closes after the last
struct ShowDialog {
    Dialog dialog = Dialog::None;
};
struct ShowHelpPage {
    HelpPage page = HelpPage::Keys;
};
struct PressedKey {             // a key with a command
    std::string shown;          // on the key
    std::string_view words_key; // what it does
};
struct FocusRequestBox {};
// From now on the arrow keys move between controls. Again: the focus moves to the next part of the window.
struct FocusNextPart {};
struct LeaveKeyboardFocus {};
struct ShowTimes { // on the timeline
    sim::Time from = 0;
    sim::Time to = 0;
};
struct FilterLane { // emphasises the node's messages on the timeline, or stops doing so
    raft::NodeId node = 0;
};
struct ShowHeartbeats { // on the timeline, with their replies
    bool shown = true;
};
struct ShowAllMessages {}; // on the timeline
struct ShowLogsFrom {      // the first column of the log table; 0: the newest entries, or what is selected
    raft::Index index = 0;
};
// What the next line on the stage does without a modifier key, as chosen in its menu.
enum class StageLine { None, Cut, Heal, Select };
struct DrawNext {
    StageLine line = StageLine::None;
};
struct ToggleSmallEvents {}; // such as heartbeats, in the event list
struct FoldEvent {           // shows or hides the parts of an event in the list
    std::uint64_t number = 0;
};
struct UnfoldRule { // shows or hides the details of a rule of Figure 2, and its uses on the timeline
    raft::Rule rule{};
};
struct UnfoldProperty { // the same for a property of Figure 3
    check::Property property{};
};
// The kinds of events to which Shift and an arrow key go. The first ones are those of EventKind; Message: one to the
// selected node.
enum class StepKind { Election, Commit, RoleChange, Fault, Message };
struct RememberStep {
    StepKind kind = StepKind::Election;
};
struct DismissNotice {};
struct ClosePanel {};  // a panel without room of its own
struct DismissHint {}; // about what to watch in a scenario
struct ShowNotice {
    Notice notice;
};
struct ZoomToNode { // without a node, or with the same one again, shows the whole stage
    std::optional<raft::NodeId> node;
};
struct Compare { // shows another future beside this one; without one, ends the comparison
    std::optional<sim::BranchId> with;
};
struct SelectNext { // in manual mode, one of the events that may come next; without one, the first
    std::optional<sim::Input> input;
};
struct HideClients { // until they send a new request
    std::vector<render::HiddenClient> clients;
};
struct ShowAllClients {};

using ViewAction =
    std::variant<Select, CloseNodeCard, ToggleSelected, SelectNodes, Hover, OpenMenu, ShowTab, AskWhyNot, ShowNextTab,
                 ShowDialog, ShowHelpPage, PressedKey, FocusRequestBox, FocusNextPart, LeaveKeyboardFocus, ShowTimes,
                 FilterLane, ShowHeartbeats, ShowAllMessages, ShowLogsFrom, ToggleSmallEvents, FoldEvent, UnfoldRule,
                 UnfoldProperty, RememberStep, DismissNotice, ClosePanel, DismissHint, ShowNotice, ZoomToNode, Compare,
                 SelectNext, HideClients, ShowAllClients, DrawNext, RequestForm>;

// The lesson: to Document, which has its LessonPlayer. Without a lesson they do nothing.
// One step on: to the end of the beat that plays, to the next beat, or back from the user's own future. At the end of
// the lesson, leaves it.
struct ContinueLesson {};
struct LessonBack {};
struct GoToBeat {
    std::size_t beat = 0; // of the lesson
};
struct Choose { // an answer to the question that is asked
    std::size_t choice = 0;
};
struct TakeOver {}; // begins the user's own future
struct ReturnToLesson {};
struct LeaveLesson {}; // its cluster stays open

using LessonAction = std::variant<ContinueLesson, LessonBack, GoToBeat, Choose, TakeOver, ReturnToLesson, LeaveLesson>;

// Lasting settings: to SettingsFile.
struct SwitchLanguage {};
struct SwitchTheme {};
struct TextLarger {};
struct TextSmaller {};
struct TextNormal {};
struct SwitchPresenting {}; // large text and nodes for a projector
struct ToggleReducedMotion {};
struct ToggleSlowElections {};
struct TogglePanels {};      // hides or shows the side panel and the timeline
struct ToggleTimeline {};    // hides or shows the timeline alone
struct SwitchPointerHalo {}; // around the mouse
struct SwitchPressedKeys {}; // shown in a bar
struct RememberTab {         // that is open at the next start
    Tab tab{};
};
struct KeepTab { // in the row of tabs: the user has opened it once
    Tab tab{};
};
struct WindowPlace { // in units of the desktop
    int x = 0;
    int y = 0;
    int width = 0; // 0: unknown
    int height = 0;
    bool maximised = false;
    bool full_screen = false;

    friend bool operator==(const WindowPlace&, const WindowPlace&) = default;
};
struct SwitchBothLanguages {}; // of a lesson's texts
struct SwitchAskFirst {};
struct SetReadingPace {
    int words_per_minute = 0; // 0: the user continues by a key
};

using SettingsAction = std::variant<SwitchLanguage, SwitchTheme, TextLarger, TextSmaller, TextNormal, SwitchPresenting,
                                    ToggleReducedMotion, ToggleSlowElections, TogglePanels, ToggleTimeline,
                                    SwitchPointerHalo, SwitchPressedKeys, RememberTab, KeepTab, WindowPlace,
                                    SwitchBothLanguages, SwitchAskFirst, SetReadingPace>;

// Files: to Program.
struct OpenScenario { // or a lesson
    std::string path;
};
struct OpenLesson { // where the user left it, or at the first beat of a chapter
    std::string path;
    std::optional<std::size_t> chapter;
};
struct OpenDropped { // the first of them
    std::vector<std::string> paths;
};
struct Save {}; // to the run's own file; without one, asks for a name
struct SaveScenario {
    std::string path;
};
struct OpenLink { // see files/share_link.h
    std::string text;
};
struct ShareRun {};    // as a link to the current view
struct CopyRun {};     // as text, with all its futures
struct PasteRun {};    // or a lesson, a link, a log of another program
struct ExportPicture { // .png or .svg
    std::string path;
    bool timeline = true;
};
struct RecordFilm { // .mp4, .webm or .gif
    std::string path;
    sim::Time from = 0;
    sim::Time to = 0;
    double speed = 0; // simulated seconds per second of the film
};
struct StopFilm {};       // without a file
struct FileDialogAnswer { // of the desktop's own dialog
    enum class Answer { Chosen, Cancelled, Unavailable };
    Answer answer = Answer::Cancelled;
    std::string path; // for Chosen
};
struct ContinueLastRun {};
struct ContinueEarlierRun { // from the menu
    std::string path;
};
struct DismissLastRun {};
struct BeginCluster { // opens a new run
    sim::Config config;
    int loss_percent = 0; // from the beginning
};
// Opens a new run with the same cluster and inputs, in which this rule is switched off, or on again.
struct PlayAgainWith {
    raft::Rule rule{};
};

using FileAction = std::variant<OpenScenario, OpenLesson, OpenDropped, Save, SaveScenario, OpenLink, ShareRun, CopyRun,
                                PasteRun, ExportPicture, RecordFilm, StopFilm, FileDialogAnswer, ContinueLastRun,
                                ContinueEarlierRun, DismissLastRun, BeginCluster, PlayAgainWith>;

// To the window.
struct ToggleFullScreen {};
struct Quit {};
struct OpenAddress { // with whatever the desktop opens addresses with
    std::string address;
};

using WindowAction = std::variant<ToggleFullScreen, Quit, OpenAddress>;

// Brings about a situation: to Program, which finds the inputs for it.
struct CreateSituation {
    sim::SetPiece piece;
};

// One action, not a group of them. Copying a variant takes long to compile, so that panels and tests, which make
// actions, are compiled without the groups.
class Action {
  public:
    using Any = std::variant<SessionAction, ViewAction, LessonAction, SettingsAction, FileAction, WindowAction,
                             CreateSituation>;

    template <class One, class = std::enable_if_t<!std::is_same_v<std::remove_cvref_t<One>, Action>>>
    Action(One&& one) // NOLINT(google-explicit-constructor): each of them is one
        : value_(std::forward<One>(one)) {
        static_assert(is_one_of<std::remove_cvref_t<One>>(static_cast<const Any*>(nullptr)), "expected an action");
    }

    Any value() const;

  private:
    template <class One, class Group>
    struct IsIn : std::is_same<One, Group> {};
    template <class One, class... Ones>
    struct IsIn<One, std::variant<Ones...>> : std::bool_constant<(std::is_same_v<One, Ones> || ...)> {};
    template <class One, class... Groups>
    static constexpr bool is_one_of(const std::variant<Groups...>* /*all*/) {
        return (IsIn<One, Groups>::value || ...);
    }

    std::any value_;
};
using Actions = std::vector<Action>;

} // namespace app
