#include "app/framework/ui/focus_watch.h"

namespace app {

void FocusWatch::on_item(ImGuiID id, const ImRect& /*box*/, const ImGuiLastItemData* data) {
    if (id == focused_ && data != nullptr && (data->ItemFlags & ImGuiItemFlags_Disabled) == 0) is_usable_ = true;
}

bool FocusWatch::release_lost_focus() const {
    ImGuiContext& imgui = *ImGui::GetCurrentContext();
    const bool is_moving = imgui.NavId != focused_ || imgui.NavMoveSubmitted || imgui.NavInitResult.ID != 0;
    if (is_usable_ || is_moving) return false;
    imgui.NavId = 0;
    const bool was_visible = imgui.NavCursorVisible;
    imgui.NavCursorVisible = false;
    return was_visible;
}

} // namespace app
