// Every text field goes through the functions of imgui_stdlib.h, such as ImGui::InputText. input_text.cpp implements
// them, so that all fields paste alike and a platform can edit them with controls of its own.
#pragma once

#include <string>
#include <vector>

#include "app/framework/ui/item_observer.h"

namespace app {

// What a platform needs to lay a control of its own over a field. Lengths are in pixels of the window.
struct NativeField {
    ImGuiID id = 0; // also the key of its AccessibleNode
    std::string text;
    std::string hint;
    ImGuiInputTextFlags flags = 0;
    bool takes_only_digits = false;
    bool wraps = false;

    bool is_active = false;
    bool is_blank = false;      // this frame has only its background, so the control must show the text
    bool takes_pointer = false; // nothing covers it, and a press would activate it
    int selection_start = 0;    // in bytes, if it is active
    int selection_end = 0;

    ImRect rect;
    ImRect clip;
    ImVec2 padding;
    float scroll_y = 0;
    const ImFont* font = nullptr;
    float line_height = 0;
    ImU32 text_color = 0;
    ImU32 hint_color = 0;
    ImU32 selection_color = 0;
};

// Lists the fields that are drawn while it exists, and keeps Dear ImGui from drawing the text of the active one. The
// platform reports each change of that text with AccessibleRequest::Kind::Fill.
class NativeFields : public ItemObserver {
  public:
    // Returns null if Dear ImGui edits the fields itself.
    static NativeFields* current();

    std::vector<NativeField> fields;

  private:
    void on_item(ImGuiID /*id*/, const ImRect& /*box*/, const ImGuiLastItemData* /*data*/) override {}
};

} // namespace app
