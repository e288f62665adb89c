// What the window shows in front of any screen: a dialog, a menu, a notice, or blackness.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "app/framework/action.h"
#include "render/scene/catalog.h"

namespace app {

enum class Command : std::uint8_t;

// The seconds for which the mouse must rest on an item before its explanation appears.
inline constexpr double kHoverDelay = 0.4;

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

struct ShowDialog {
    Dialog dialog = Dialog::None;
};
struct ShowHelpPage {
    HelpPage page = HelpPage::Keys;
};
struct ShowNotice {
    Notice notice;
};
struct DismissNotice {};
struct BlankScreen {}; // Stops all motion and turns the window black, until the next key or click.

using OverlayAction = std::variant<ShowDialog, ShowHelpPage, ShowNotice, DismissNotice, BlankScreen>;
template <AlternativeOf<OverlayAction> T>
inline constexpr bool kIsAction<T> = true;

struct Overlays {
    Dialog dialog = Dialog::None;
    Dialog desktop_dialog = Dialog::None; // the native dialog that is open in a separate window
    std::optional<HelpPage> help_page;    // the page that the user chose
    bool menu_open = false;               // some menu or list was open when the last frame ended
    bool is_blank = false;                // see BlankScreen
    std::optional<Notice> notice;
    double notice_age = 0; // seconds
};

void apply(Overlays& overlays, const OverlayAction& action);
void show_notice(Overlays& overlays, Notice notice);
void show_error(Overlays& overlays, std::string_view key, const std::string& message);

// Lets real time pass, so that the notice expires.
void age_notice(Overlays& overlays, double seconds);

// Returns infinity if there is no notice, or if it does not expire.
double seconds_until_notice_expires(const Overlays& overlays);

// Closes the dialog and the notice, which were about the previous screen, and ends a blank screen.
void reset_for_new_screen(Overlays& overlays);

} // namespace app
