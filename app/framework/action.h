// An action is something that a user asks for. Panels read constant state and return actions. Each action is a value
// that exactly one part of the program handles; nothing else changes the state. This file has those that any screen may
// use.
#pragma once

#include <any>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "app/framework/web_page.h"

namespace app {

class Screen;

// The base of actions that their handler takes one by one, instead of visiting a group.
struct ScreenAction {};

// Only these types convert to Action. A group of actions that one handler visits is a variant instead, and its header
// specializes this template for the variant's alternatives.
template <class T>
inline constexpr bool kIsAction = std::is_base_of_v<ScreenAction, T>;

template <class T, class Variant>
inline constexpr bool kIsAlternative = false;
template <class T, class... Alternatives>
inline constexpr bool kIsAlternative<T, std::variant<Alternatives...>> = (std::is_same_v<T, Alternatives> || ...);

template <class T, class Variant>
concept AlternativeOf = kIsAlternative<T, Variant>;

// Holds any single action. The action is type-erased because copying a large variant is slow to compile; this way,
// panels and tests can create actions without instantiating the group variants.
class Action {
  public:
    template <class T, class = std::enable_if_t<kIsAction<std::remove_cvref_t<T>>>>
    Action(T&& action) // NOLINT(google-explicit-constructor): every action converts
        : value_(std::forward<T>(action)) {}

    // Returns a copy of the action if it belongs to `Group`, which is a variant of actions.
    template <class Group>
    std::optional<Group> as() const {
        return extract<Group, 0>();
    }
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
    // Constructs the result in place, because moving or assigning a large variant is slow to compile.
    template <class Group, std::size_t Index>
    std::optional<Group> extract() const {
        if constexpr (Index == std::variant_size_v<Group>) {
            return std::nullopt;
        } else {
            const auto* action = get_if<std::variant_alternative_t<Index, Group>>();
            if (action == nullptr) return extract<Group, Index + 1>();
            return std::optional<Group>(std::in_place, std::in_place_index<Index>, *action);
        }
    }

    std::any value_;
};
using Actions = std::vector<Action>;

// --- Opening and saving. Unless the top screen takes one of these, Play handles it. ---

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
struct OpenLink { // see share_link.h
    std::string text;
};
struct OpenPastedText { // Opens a text that is not a link.
    std::string text;
};
struct Paste {}; // Opens what the clipboard holds: a run, a lesson, a link or another program's log.
struct Save {};  // Saves to the run's own file, or asks for a name if it has none.
struct SaveScenario {
    std::string path;
};
struct SaveWebPage {}; // Saves the run or the lesson as a web page.
struct ExportPicture { // .png or .svg
    std::string path;
    bool timeline = true;
};

using FileAction = std::variant<OpenFile, OpenLesson, OpenDropped, OpenLink, OpenPastedText, Paste, Save, SaveScenario,
                                SaveWebPage, ExportPicture>;
template <AlternativeOf<FileAction> T>
inline constexpr bool kIsAction<T> = true;

// --- Giving a file or a link to the user, handled by FileExchange ---

struct OfferTextFile { // Asks where to save this text.
    std::string file_name;
    std::string text;
    std::string known_path = {}; // if this is set, the text is saved there without asking, except in a browser
    // If this is set, its actions follow the saving, in place of the usual notice and TextFileSaved.
    Actions (*after_saving)(const std::string& path) = nullptr;
};
struct SaveTextFile { // Saves the text of the last OfferTextFile.
    std::string path;
};
struct OfferWebPage { // Asks where to save a web page with this content.
    WebPageContent content;
};
struct BlankPageFetched {}; // Follows Platform::fetch_blank_page, even if that has failed.
struct ShareText {          // Offers a link that carries this file. Requires WindowContext::can_share.
    std::string text;
};
struct ShareView {};      // Copies a link to the current view.
struct FileDialogAnswer { // The result of the native file dialog.
    enum class Answer { Chosen, Cancelled, Unavailable };
    Answer answer = Answer::Cancelled;
    std::string path; // for Chosen
};

using ExchangeAction =
    std::variant<OfferTextFile, SaveTextFile, OfferWebPage, BlankPageFetched, ShareText, ShareView, FileDialogAnswer>;
template <AlternativeOf<ExchangeAction> T>
inline constexpr bool kIsAction<T> = true;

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
struct ShowPage { // by ShareLink::page
    std::string parameter;
};
struct OpenNextItem {};
struct HandOverRun {}; // Returns from a run to the page that asks for one; see RequestsRun.

using NavigationAction =
    std::variant<GoBack, PushScreen, ReplaceScreen, ShowPlace, ShowTopic, ShowPage, OpenNextItem, HandOverRun>;
template <AlternativeOf<NavigationAction> T>
inline constexpr bool kIsAction<T> = true;

// --- What the program tells the top screen ---

struct ApplyLinkParameters : ScreenAction { // Follows the link that has opened the screen.
    std::string parameters;                 // see ShareLink::screen_parameters
};
struct TextFileSaved : ScreenAction { // Follows an OfferTextFile if the user has saved its text.
    std::string text;
    std::string path;
};

struct RunHandedOver : ScreenAction {}; // Follows HandOverRun. The run is the one that was shown last.
struct FocusLost : ScreenAction {};     // The control that had the keyboard focus is gone or disabled.

// --- The keys of a page, handled by the top screen ---

struct PageNext : ScreenAction {
    bool is_enter = false; // Enter presses the highlighted button even if that does not mean "next"
};
struct PageBack : ScreenAction {};
struct PageChoice : ScreenAction {
    std::size_t choice = 0; // 0 for the key 1
};
struct Undo : ScreenAction {}; // A run takes this one too, and undoes the last action that changed it.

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
template <AlternativeOf<WindowAction> T>
inline constexpr bool kIsAction<T> = true;

} // namespace app
