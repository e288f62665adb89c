#include "app/framework/ui/key_input.h"

#include <imgui_internal.h>

#include <algorithm>

namespace app {

std::vector<ImGuiKey> pressed_keys() {
    std::vector<ImGuiKey> keys;
    for (int key = ImGuiKey_NamedKey_BEGIN; key < ImGuiKey_GamepadStart; ++key) {
        if (ImGui::IsKeyPressed(static_cast<ImGuiKey>(key))) keys.push_back(static_cast<ImGuiKey>(key));
    }
    return keys;
}

bool is_anything_pressed() {
    return !ImGui::GetIO().InputQueueCharacters.empty() || !pressed_keys().empty() ||
           ImGui::IsMouseClicked(ImGuiMouseButton_Left) || ImGui::IsMouseClicked(ImGuiMouseButton_Right);
}

bool ends_blank_screen() {
    const auto is_new_press = [](ImGuiKey key) {
        return ImGui::IsKeyPressed(key, /*repeat=*/false) && !ImGui::IsLRModKey(key);
    };
    return std::ranges::any_of(pressed_keys(), is_new_press) || ImGui::IsMouseReleased(ImGuiMouseButton_Left);
}

void claim_arrow_keys(const Overlays& overlays) {
    const ImGuiIO& io = ImGui::GetIO();
    if (io.NavVisible || io.WantTextInput || overlays.menu_open || overlays.dialog != Dialog::None) return;
    for (const ImGuiKey key : {ImGuiKey_LeftArrow, ImGuiKey_RightArrow})
        ImGui::SetKeyOwner(key, ImGui::GetID("###arrows"));
}

void claim_remote_keys() {
    for (const ImGuiKey key : {ImGuiKey_PageUp, ImGuiKey_PageDown})
        ImGui::SetKeyOwner(key, ImGui::GetID("###remote"));
}

} // namespace app
