// Keeps the keyboard working when the control that has its focus goes away.
#pragma once

#include "app/framework/ui/item_observer.h"

namespace app {

// Dear ImGui leaves the focus on a control that has disappeared or was disabled. Tab then finds no next control, and
// Enter reaches neither a usable control nor the screen. Create a watch before the first window of a frame.
class FocusWatch : public ItemObserver {
  public:
    // Call after the last window. If the focused control is gone or disabled, gives up the focus, so that Tab begins
    // at the first control again. Returns whether the user has lost a visible focus that way.
    bool release_lost_focus() const;

  private:
    void on_item(ImGuiID id, const ImRect& box, const ImGuiLastItemData* data) override;

    ImGuiID focused_ = ImGui::GetFocusID(); // at the start of the frame
    bool is_usable_ = false;
};

} // namespace app
