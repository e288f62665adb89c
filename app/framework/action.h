// Everything a user can ask for. Panels read constant state and return actions. Each action is a value that exactly one
// part of the program handles; nothing else changes the state.
#pragma once

#include <any>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "app/framework/tab.h"
#include "app/framework/web_page.h"
#include "raft/check/property.h"
#include "raft/core/rules.h"
#include "raft/core/types.h"
#include "raft/explore/flaws.h"
#include "raft/file/scenario/scenario.h"
#include "raft/history/highlights.h"
#include "raft/history/run.h"
#include "raft/lesson/compile.h"
#include "raft/lesson/condition.h"
#include "raft/sim/input.h"
#include "raft/sim/situations.h"
#include "raft/sim/time.h"
#include "raft/why/answers/claim.h"
#include "raft/why/variation.h"
#include "render/scene/catalog.h"
#include "render/scene/scene.h"
#include "render/scene/view.h"

namespace app {

class Screen;
enum class Command : std::uint8_t;

// A message to the user, stored as a catalog key and its values so that it can be displayed in whichever language is
// current.
struct Notice {
    bool is_error = false;
    std::string key;
    std::vector<std::pair<std::string, std::string>> values;

    // The notice may have a button that switches to another branch.
    enum class Offer { None, ReplacedBranch, UserBranch };
    Offer offer = Offer::None;
    // If this is set, the notice says why the command is unavailable, and disappears when that reason no longer holds.
    // `digit` is as in CommandState.
    std::optional<Command> refused = {};
    std::size_t digit = 0;
    bool expires = true; // otherwise it stays until it is dismissed or replaced
};

std::string text_of(const Notice& notice, const render::Catalog& catalog);
// `what` replaces {what} in the text of the key.
Notice error_notice(std::string_view key, std::string what);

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

// The targets that the user can seek to, other than the next row of the event list.
using SearchTarget = std::variant<history::EventKind, MessageTo, RuleApplied, PropertyViolated, lesson::Condition>;

// --- Actions on the run and its current time, handled by Session ---

struct PlayOrPause {};
struct StepToNextEvent {};
struct StepToPreviousEvent {};
struct StepToStop { // Steps to the next or previous stop (raft/history/stops.h).
    bool forward = true;
    std::set<std::uint64_t> expanded; // copied from ViewState; each step of an expanded row is a stop too
    sim::Time latest = sim::kNever;   // a step forward ends here at the latest
};
struct StepTo { // Pauses at this time. The way to a later one is played like any step.
    sim::Time at = 0;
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

    ApplyInputs(const sim::Input& input) : inputs{input} {} // NOLINT(google-explicit-constructor): usually one input
    explicit ApplyInputs(std::vector<sim::Input> group) : inputs(std::move(group)) {}
};
// Adds a server to the run for good, unless the run has nine already. The server is not a member of the cluster, and
// has no effect until it is asked to join.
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
struct SetBookmark { // Sets a bookmark at this time on all branches. Without a name, removes the bookmark.
    sim::Time at = 0;
    std::optional<std::string> name;
};
struct CancelSeek {}; // Stops a long seek at the time it has reached.
struct Undo {};       // Undoes the last action that changed the run.
struct Redo {};

using SessionAction =
    std::variant<PlayOrPause, StepToNextEvent, StepToPreviousEvent, StepToStop, StepTo, SeekForward, SeekBackward, GoTo,
                 GoToStart, GoToEnd, SetSpeed, Faster, Slower, ApplyInputs, AddServer, RestoreBranch, ShowBranch,
                 ShowVariation, RenameBranch, DeleteBranch, SetBookmark, CancelSeek, Undo, Redo>;

// --- Actions on the view, handled by ViewState ---

enum class HelpPage { Keys, AllKeys, Mouse, Symbols, Glossary };
enum class Dialog {
    None,
    Open,
    Save,
    Export,
    ExportStage,
    Film,
    Help,
    NewCluster,
    Timing,
    RunUntil,
    BreakIt,
    SaveText,
    SaveLesson,
    ShowOfHands,
    Palette
};

// The pictures whose items react to the mouse. Side is text in the side panel that refers to items in the other
// pictures.
enum class Picture { Stage, ComparisonStage, Roles, Timeline, Side };
struct Select {
    std::optional<render::Target> target;
    Picture picture = Picture::Stage; // needed because different branches reuse the same message ids
    bool opens_card = false;          // opens the target's action card next to it on the stage
};
struct CloseActionCard {};
struct OpenMessage { // Opens the card of a message of the current branch. The id 0 closes it.
    sim::MessageId message = 0;
    bool continues_exchange = false; // going back to before this message was sent returns to the previous card
};
struct ToggleSelected { // adds the node to the selection, or removes it
    raft::NodeId node = 0;
};
struct SelectNodes { // Adds the nodes to the selection.
    raft::NodeSet nodes;
};
// The seconds for which the mouse must rest on an item before its explanation appears.
inline constexpr double kHoverDelay = 0.4;
struct Hover { // The item under the mouse or with the keyboard focus, if any.
    std::optional<render::Target> target;
    Picture picture = Picture::Stage;
};
struct OpenMenu { // Opens the context menu of the target, or of the stage if there is no target.
    std::optional<render::Target> target;
    std::optional<raft::NodeId> node = {}; // for the menu of a point in time: the node of the event there
};
struct ShowTab {
    Tab tab = Tab::Events;
};
struct AskWhyNot { // Asks why the claim is false. Without a claim, the Why tab explains events again.
    std::optional<why::Claim> claim;
};
struct ExplainEvent { // The Why tab explains this event of the current moment, until the time or the selection changes.
    std::uint64_t number = 0;
};
struct ShowNextTab {}; // A collapsed panel opens, shows the next tab, and closes after the last tab.
struct ShowDialog {
    Dialog dialog = Dialog::None;
};
struct ShowHelpPage {
    HelpPage page = HelpPage::Keys;
};
struct PressedKey {               // A key that is bound to a command was pressed.
    std::string label;            // as printed on the key
    std::string_view catalog_key; // describes the command
};
struct FocusRequestBox {};
// Enables arrow-key navigation between controls. If that is already on, moves the focus to the next part of the window.
struct FocusNextPart {};
struct LeaveKeyboardFocus {};
struct ShowTimeRange { // Sets the visible time range of the timeline.
    sim::Time from = 0;
    sim::Time to = 0;
};
struct FilterLane { // emphasizes the node's messages on the timeline, or stops doing so
    raft::NodeId node = 0;
};
struct ShowHeartbeats { // Shows or hides heartbeats and their replies on the timeline.
    bool visible = true;
};
struct ShowAllMessages {}; // Clears the timeline's message filters.
struct ShowLogsFrom {      // Sets the first column of the log table. 0 shows the newest entries or the selection.
    raft::Index index = 0;
};
struct ShowLogTable { // Shows the logs as a table, or beside the nodes.
    bool visible = true;
};
struct ToggleVariables {}; // Shows or hides currentTerm, votedFor and commitIndex in the table of logs.
// The tool that the next line drawn on the stage uses when no modifier key is held. It is chosen in the stage's menu.
enum class LineTool { None, Cut, Heal, Select };
struct SetLineTool {
    LineTool tool = LineTool::None;
};
struct ToggleMinorEvents {}; // Shows or hides minor events, such as heartbeats, in the event list.
struct ToggleEventExpanded { // shows or hides the parts of an event in the list
    std::uint64_t number = 0;
};
struct ToggleRuleExpanded { // shows or hides the details of a rule of Figure 2, and its uses on the timeline
    raft::Rule rule{};
};
struct TogglePropertyExpanded { // shows or hides the details of a property of Figure 3
    check::Property property{};
};
// The kinds of events that Shift+arrow steps to. The first four match EventKind; Message is a message to the selected
// node.
enum class StepKind { Election, Commit, RoleChange, Fault, Message };
struct RememberStepKind {
    StepKind kind = StepKind::Election;
};
struct BlankScreen {}; // Stops all motion and turns the window black, until the next key or click.
struct DismissNotice {};
struct ClosePanel {};  // Closes a collapsed panel that was opened temporarily.
struct DismissHint {}; // Dismisses the hint about what to watch in a scenario.
struct ShowNotice {
    Notice notice;
};
struct ZoomToNode { // without a node, or with the same one again, shows the whole stage
    std::optional<raft::NodeId> node;
};
struct Compare { // Shows another branch next to the current one. Without a branch, ends the comparison.
    std::optional<history::BranchId> branch;
};
// In manual mode, selects one of the events that may come next. Without an input, selects the first.
struct SelectNext {
    std::optional<sim::Input> input;
};
struct HideClients { // Hides the clients until they send a new request.
    std::vector<render::HiddenClient> clients;
};
struct ShowAllClients {};
// The contents of the request box. As an action, it replaces them.
struct RequestForm {
    raft::Op op = raft::Op::Set;
    std::string number = "5"; // as typed
    std::optional<raft::NodeId> to;
    std::optional<raft::ClientId> client; // nullopt: clients_of() chooses
    int client_count = 1;                 // how many it chooses
    int per_second = 0;                   // requests per second; 0 sends a single request
    bool retries = false;                 // see sim::Request; a steady load always retries

    friend bool operator==(const RequestForm&, const RequestForm&) = default;
};
struct HoldRequest { // Keeps a request to a node back while lacks_leader() is true of that node.
    RequestForm form;
};

using ViewAction =
    std::variant<Select, CloseActionCard, ToggleSelected, SelectNodes, Hover, OpenMenu, ShowTab, AskWhyNot,
                 ExplainEvent, ShowNextTab, ShowDialog, ShowHelpPage, PressedKey, FocusRequestBox, FocusNextPart,
                 LeaveKeyboardFocus, ShowTimeRange, FilterLane, ShowHeartbeats, ShowAllMessages, ShowLogsFrom,
                 ToggleMinorEvents, ToggleEventExpanded, ToggleRuleExpanded, TogglePropertyExpanded, RememberStepKind,
                 DismissNotice, ClosePanel, DismissHint, ShowNotice, ZoomToNode, Compare, SelectNext, HideClients,
                 ShowAllClients, SetLineTool, RequestForm, HoldRequest, ShowLogTable, ToggleVariables, OpenMessage,
                 BlankScreen>;

// --- Lesson actions, handled by the LessonPlayer of Document ---
// After the user has left a lesson, LessonBack reopens it; the others do nothing.

// Skips to the end of the playing step, goes to the next step, or returns from the user's own branch. At the end of the
// lesson, it opens the next item of the course.
struct ContinueLesson {};
struct ReplayStep {};
struct LessonBack {};
struct GoToStep {
    std::size_t step = 0; // index into the lesson's steps
};
struct ChooseAnswer { // Answers the current question.
    std::size_t choice = 0;
};
struct TakeOver {}; // Starts the user's own branch.
struct ReturnToLesson {};
struct LeaveLesson {}; // The lesson's cluster stays open.

using LessonAction =
    std::variant<ContinueLesson, ReplayStep, LessonBack, GoToStep, ChooseAnswer, TakeOver, ReturnToLesson, LeaveLesson>;

// --- Persistent settings, handled by SettingsFile ---

struct SwitchLanguage {};
struct SwitchTheme {};
struct TextLarger {};
struct TextSmaller {};
struct TextNormal {};
struct TogglePresenting {}; // large text and nodes for a projector
struct ToggleReducedMotion {};
struct ToggleSlowMotion {};
struct TogglePanels {};      // hides or shows the side panel and the timeline
struct ToggleTimeline {};    // hides or shows the timeline alone
struct TogglePointerHalo {}; // shows or hides a halo around the mouse pointer
struct TogglePressedKeys {}; // shows or hides the bar of pressed keys
struct RememberTab {         // Sets the tab that is open at the next start.
    Tab tab{};
};
struct KeepTab { // Records that the user has opened the tab.
    Tab tab{};
};
struct WindowGeometry { // in desktop coordinates
    int x = 0;
    int y = 0;
    int width = 0; // 0: unknown
    int height = 0;
    bool maximized = false;
    bool full_screen = false;

    friend bool operator==(const WindowGeometry&, const WindowGeometry&) = default;
};
struct ToggleBothLanguages {}; // Shows a lesson's texts in both languages, or in one.
struct ToggleAskFirst {};
struct SetReadingSpeed {
    int words_per_minute = 0; // 0: the user presses a key to continue
};
enum class Gesture { Write, Cut, Partition };
struct RememberGesture { // Removes the gesture's hint for good, because the user has used it.
    Gesture gesture{};
};

using SettingsAction = std::variant<SwitchLanguage, SwitchTheme, TextLarger, TextSmaller, TextNormal, TogglePresenting,
                                    ToggleReducedMotion, ToggleSlowMotion, TogglePanels, ToggleTimeline,
                                    TogglePointerHalo, TogglePressedKeys, RememberTab, KeepTab, WindowGeometry,
                                    ToggleBothLanguages, ToggleAskFirst, SetReadingSpeed, RememberGesture>;

// --- File actions, handled by Program ---

struct OpenFile { // Opens a file of any type.
    std::string path;
};
struct OpenLesson { // Opens a lesson or another item of the course. A lesson resumes, or begins at the chapter.
    std::string path;
    std::optional<std::size_t> chapter;
};
struct OpenDropped { // Opens the first of the files, unless a screen or a feature takes them all.
    std::vector<std::string> paths;
};
struct Save {}; // Saves to the run's own file, or asks for a name if it has none.
struct SaveScenario {
    std::string path;
};
struct OfferTextFile { // Asks where to save this text.
    std::string file_name;
    std::string text;
    bool is_new_lesson = false;  // it plays as soon as it is saved
    std::string known_path = {}; // if this is set, the text is saved there without asking, except in a browser
};
struct SaveTextFile { // Saves the text of the last OfferTextFile.
    std::string path;
};
struct SaveWebPage {}; // Saves the run or the lesson as a web page, unless the top screen has something else to save.
struct OfferWebPage {  // Asks where to save a web page with this content.
    WebPageContent content;
};
struct BlankPageFetched {}; // Follows Startup::fetch_blank_page, even if that has failed.
struct OpenLink {           // see share_link.h
    std::string text;
};
struct OpenPastedText { // Opens a text that is not a link.
    std::string text;
};
struct ShareText { // Offers a link that carries this file. Requires WindowContext::can_share.
    std::string text;
};
struct ShareView {};   // Copies a link to the current view.
struct CopyRun {};     // Copies the run as text, with all its branches.
struct Paste {};       // Opens what the clipboard holds: a run, a lesson, a link or another program's log.
struct ExportPicture { // .png or .svg
    std::string path;
    bool timeline = true;
};
struct RecordFilm { // .mp4, .webm or .gif
    std::string path;
    sim::Time from = 0;
    sim::Time to = 0;
    double speed = 0; // simulated seconds per second of the film
    bool has_captions = false;
};
struct StopFilm {};       // Cancels the recording without writing a file.
struct FileDialogAnswer { // The result of the native file dialog.
    enum class Answer { Chosen, Cancelled, Unavailable };
    Answer answer = Answer::Cancelled;
    std::string path; // for Chosen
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
struct CreateCluster { // opens a new run
    sim::Config config;
    int loss_percent = 0; // message loss from the start of the run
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
struct ReadLesson {}; // Opens or saves the reading page of the lesson.

using FileAction =
    std::variant<OpenFile, OpenLesson, OpenDropped, Save, SaveScenario, OpenLink, ShareView, CopyRun, Paste,
                 ExportPicture, RecordFilm, StopFilm, FileDialogAnswer, ContinueLastRun, ContinueEarlierRun,
                 CreateCluster, ReplayWithRuleToggled, ReplayWithFlaws, ShowWhatBreaks, CancelSearch, PlayOn, WatchRun,
                 WatchLesson, OfferTextFile, SaveTextFile, ReadLesson, OpenPastedText, ShareText, OpenPausedRun,
                 SaveWebPage, OfferWebPage, BlankPageFetched>;

// --- Navigation between screens, handled by Program ---

struct GoBack {};
struct PushScreen { // Does nothing if that screen is already shown.
    std::shared_ptr<Screen> screen;
};
struct ReplaceScreen { // Takes the place of the top screen, so Back does not return to that.
    std::shared_ptr<Screen> screen;
};
struct ShowPlace { // by Place::id
    std::string id;
};
struct ShowTopic {
    std::string id;
};
struct ShowRun {}; // Returns from a page to the run that was shown last.
struct OpenNextItem {};
struct HandOverRun {}; // Returns from a run to the page that asks for one; see Screen::run_request.

using NavigationAction =
    std::variant<GoBack, PushScreen, ReplaceScreen, ShowPlace, ShowTopic, ShowRun, OpenNextItem, HandOverRun>;

// The base of actions that a screen or a feature defines and handles by itself. They need no entry in this file.
struct ScreenAction {};

// --- What the program tells the top screen ---

struct ApplyLinkParameters : ScreenAction { // Follows the link that has opened the screen.
    std::string parameters;                 // see ShareLink::screen_parameters
};
struct TextFileSaved : ScreenAction { // Follows an OfferTextFile if the user has saved its text.
    std::string text;
    std::string path;
};

struct RunHandedOver : ScreenAction {}; // Follows HandOverRun. The run is the one that was shown last.

// --- The keys of a page, handled by the top screen ---

struct PageNext : ScreenAction {
    bool is_enter = false; // Enter presses the highlighted button even if that does not mean "next"
};
struct PageBack : ScreenAction {};
struct PageChoice : ScreenAction {
    std::size_t choice = 0; // 0 for the key 1
};

// --- The two keys of a clicker, handled by the top screen's LecturePart, or by a run on a detour ---

struct NextInLecture : ScreenAction {};
struct PreviousInLecture : ScreenAction {};

// --- Actions handled by the window ---

struct ToggleFullScreen {};
struct Quit {};
struct OpenUrl { // Opens a URL with the desktop's default handler.
    std::string url;
};

using WindowAction = std::variant<ToggleFullScreen, Quit, OpenUrl>;

// Sets up a situation. Handled by RunScreen, which finds the necessary inputs.
struct CreateSituation {
    sim::Situation situation;
};

// A group is a variant of actions, or their base class.
template <class T, class Group>
inline constexpr bool kIsInGroup = std::is_base_of_v<Group, T>;
template <class T, class... Members>
inline constexpr bool kIsInGroup<T, std::variant<Members...>> = (std::is_same_v<T, Members> || ...);

template <class T, class... Groups>
inline constexpr bool kIsInAnyGroup = (kIsInGroup<T, Groups> || ...);

template <class T>
concept AnyAction = kIsInAnyGroup<std::remove_cvref_t<T>, ScreenAction, SessionAction, ViewAction, LessonAction,
                                  SettingsAction, FileAction, NavigationAction, WindowAction, CreateSituation>;

// Holds any single action. The action is type-erased because copying a large variant is slow to compile; this way,
// panels and tests can create actions without instantiating the group variants.
class Action {
  public:
    template <class T, class = std::enable_if_t<AnyAction<T>>>
    Action(T&& action) // NOLINT(google-explicit-constructor): every action converts
        : value_(std::forward<T>(action)) {}

    // Returns a copy of the action if it belongs to `Group`, which is one of the variants above.
    template <class Group>
    std::optional<Group> as() const;
    // Returns nullptr if it is another action.
    template <class T>
    const T* get_if() const {
        return std::any_cast<T>(&value_);
    }
    template <class T>
    bool is() const {
        return get_if<T>() != nullptr;
    }

  private:
    std::any value_;
};
using Actions = std::vector<Action>;

} // namespace app
