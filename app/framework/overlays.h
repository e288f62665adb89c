// What the window shows in front of any screen: a dialog, a menu, a notice, or blackness.
#pragma once

#include <any>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <typeindex>
#include <utility>
#include <variant>
#include <vector>

#include "app/framework/action.h"
#include "render/scene/catalog.h"

namespace app {

// The seconds for which the mouse must rest on an item before its explanation appears.
inline constexpr double kHoverDelay = 0.4;

// A message to the user, stored as a catalog key and its values so that it can be displayed in whichever language is
// current.
struct Notice {
    bool is_error = false;
    std::string key;
    std::vector<std::pair<std::string, std::string>> values;

    bool expires = true; // otherwise it stays until it is dismissed or replaced
    // What the notice is about, in a type of the screen that shows it. The screen may then add buttons to the notice,
    // or withdraw it.
    std::any subject = {};

    // Returns nullptr if the subject has another type.
    template <class T>
    const T* about() const {
        return std::any_cast<T>(&subject);
    }
};

// A notice with this subject says that something was removed, and has a button that sends Undo.
struct UndoOffer {};

std::string text_of(const Notice& notice, const render::Catalog& catalog);
// `what` replaces {what} in the text of the key.
Notice error_notice(std::string_view key, std::string what);

// A feature that has dialogs lists them in an enum, and specializes this template for it.
template <class Enum>
inline constexpr bool kIsDialog = false;

// Identifies a dialog: one of those that every screen may open, or one of a feature.
class Dialog {
  public:
    enum Common : std::uint8_t { None, Open, Save, SaveText, Export, ExportStage, Help, Find };

    Dialog() : Dialog(None) {}
    template <class Enum, class = std::enable_if_t<kIsDialog<Enum> || std::is_same_v<Enum, Common>>>
    Dialog(Enum dialog) // NOLINT(google-explicit-constructor): every dialog converts
        : type_(typeid(Enum)), value_(static_cast<int>(dialog)) {}

    // Returns nullopt if the dialog belongs to another enum.
    template <class Enum>
    std::optional<Enum> as() const {
        return type_ == typeid(Enum) ? std::optional(static_cast<Enum>(value_)) : std::nullopt;
    }

    friend bool operator==(const Dialog&, const Dialog&) = default;

  private:
    std::type_index type_;
    int value_;
};

struct ShowDialog {
    Dialog dialog = Dialog::None;
};
struct ShowNotice {
    Notice notice;
    bool yields = false; // it is dropped if another notice is shown
};
struct DismissNotice {
    bool is_by_user = false; // they have pressed its close button
};
struct BlankScreen {}; // Stops all motion and turns the window black, until the next key or click.

using OverlayAction = std::variant<ShowDialog, ShowNotice, DismissNotice, BlankScreen>;
template <AlternativeOf<OverlayAction> T>
inline constexpr bool kIsAction<T> = true;

struct Overlays {
    Dialog dialog = Dialog::None;
    Dialog desktop_dialog = Dialog::None; // the native dialog that is open in a separate window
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
