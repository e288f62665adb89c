#include "app/framework/ui/item_observer.h"

namespace app {

ItemObserver* ItemObserver::innermost() {
    return static_cast<ItemObserver*>(ImGui::GetCurrentContext()->TestEngine);
}

ItemObserver::ItemObserver() : context_(*ImGui::GetCurrentContext()), outer_(innermost()) {
    context_.TestEngine = this;
    context_.TestEngineHookItems = true;
}

ItemObserver::~ItemObserver() {
    context_.TestEngine = outer_;
    context_.TestEngineHookItems = outer_ != nullptr;
}

} // namespace app

void ImGuiTestEngineHook_ItemAdd(ImGuiContext*, ImGuiID id, const ImRect& box, const ImGuiLastItemData* data) {
    if (id == 0) return;
    for (auto* observer = app::ItemObserver::innermost(); observer != nullptr; observer = observer->outer())
        observer->on_item(id, box, data);
}

void ImGuiTestEngineHook_ItemInfo(ImGuiContext*, ImGuiID id, const char* label, ImGuiItemStatusFlags status) {
    for (auto* observer = app::ItemObserver::innermost(); observer != nullptr; observer = observer->outer())
        observer->on_label(id, label, status);
}

void ImGuiTestEngineHook_Log(ImGuiContext*, const char*, ...) {}

const char* ImGuiTestEngine_FindItemDebugLabel(ImGuiContext*, ImGuiID) {
    return nullptr;
}
