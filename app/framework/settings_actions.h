// The actions on the persistent settings. SettingsFile handles them.
#pragma once

#include <variant>

#include "app/framework/action.h"
#include "app/framework/tab.h"

namespace app {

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
template <AlternativeOf<SettingsAction> T>
inline constexpr bool kIsAction<T> = true;

} // namespace app
