#include "app/ui/shared/item_observer.h"

namespace app {
namespace {

ItemObserver* innermost_observer(const ImGuiContext& context) {
    return static_cast<ItemObserver*>(context.TestEngine);
}

} // namespace

ItemObserver::ItemObserver() : context_(*ImGui::GetCurrentContext()), outer_(innermost_observer(context_)) {
    context_.TestEngine = this;
    context_.TestEngineHookItems = true;
}

ItemObserver::~ItemObserver() {
    context_.TestEngine = outer_;
    context_.TestEngineHookItems = outer_ != nullptr;
}

} // namespace app

void ImGuiTestEngineHook_ItemAdd(ImGuiContext* context, ImGuiID id, const ImRect& box, const ImGuiLastItemData* data) {
    if (id == 0) return;
    for (auto* observer = app::innermost_observer(*context); observer != nullptr; observer = observer->outer())
        observer->on_item(id, box, data);
}

void ImGuiTestEngineHook_ItemInfo(ImGuiContext* context, ImGuiID id, const char* label, ImGuiItemStatusFlags status) {
    for (auto* observer = app::innermost_observer(*context); observer != nullptr; observer = observer->outer())
        observer->on_label(id, label, status);
}

void ImGuiTestEngineHook_Log(ImGuiContext*, const char*, ...) {}

const char* ImGuiTestEngine_FindItemDebugLabel(ImGuiContext*, ImGuiID) {
    return nullptr;
}
