// Dear ImGui reports its items only to its test engine, through four hooks. They pass the items on to observers.
#pragma once

#include <imgui_internal.h>

#include <string_view>

namespace app {

// Sees the items of the current ImGui context while it exists. Observers must end in the reverse order of their start.
class ItemObserver {
  public:
    ItemObserver();
    ItemObserver(const ItemObserver&) = delete;
    ItemObserver& operator=(const ItemObserver&) = delete;
    virtual ~ItemObserver();

    // Is called for each item with an id, in the current window. `data` is null for a window.
    virtual void on_item(ImGuiID id, const ImRect& box, const ImGuiLastItemData* data) = 0;
    // Most widgets report their label afterwards, unless they are clipped.
    virtual void on_label(ImGuiID /*id*/, std::string_view /*label*/, ImGuiItemStatusFlags /*status*/) {}

    // Returns the observer that has started last, or null. Each one knows the one before it.
    static ItemObserver* innermost();
    ItemObserver* outer() const { return outer_; }

  private:
    ImGuiContext& context_;
    ItemObserver* outer_;
};

} // namespace app
