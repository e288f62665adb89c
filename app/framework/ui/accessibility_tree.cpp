#include "app/framework/ui/accessibility_tree.h"

#include <algorithm>
#include <utility>

#include "app/framework/ui/node_collector.h"

namespace app {
namespace {

using RequestKind = AccessibleRequest::Kind;

// Makes Dear ImGui activate the item in this frame, as it does for Enter.
void activate_item(ImGuiID id, ImGuiActivateFlags flags) {
    ImGuiContext& imgui = *ImGui::GetCurrentContext();
    imgui.NavActivateId = id;
    imgui.NavActivateDownId = id;
    imgui.NavActivatePressedId = id;
    imgui.NavActivateFlags = flags;
}

void tap_key(ImGuiKey key) {
    for (const bool down : {true, false})
        ImGui::GetIO().AddKeyEvent(key, down);
}

ImGuiID visible_focus() {
    const ImGuiContext& imgui = *ImGui::GetCurrentContext();
    return imgui.NavCursorVisible ? imgui.NavId : 0;
}

} // namespace

AccessibilityTree::AccessibilityTree() = default;
AccessibilityTree::~AccessibilityTree() = default;

const AccessibleNode* AccessibilityTree::focused() const {
    const auto found = std::ranges::find(sources_, focused_id_, &Source::id);
    if (focused_id_ == 0 || found == sources_.end()) return nullptr;
    return &nodes_[static_cast<std::size_t>(found - sources_.begin())];
}

void AccessibilityTree::begin_frame(const Style& style, bool takes_input) {
    const bool is_due = wants_refresh_ || has_requests() || visible_focus() != focused_id_;
    wants_refresh_ = false;
    if (!is_enabled_ || !is_due) return;
    collector_ = std::make_unique<NodeCollector>(style);
    if (has_requests() && takes_input) {
        constexpr int kMaxAttempts = 8; // a field may refuse the focus
        const bool is_handled = handle(requests_.front());
        ++attempts_;
        if (is_handled || attempts_ == kMaxAttempts) {
            requests_.pop_front();
            attempts_ = 0;
            wants_refresh_ = true; // the next frame shows the effect
        }
    }
    focused_id_ = visible_focus();
}

void AccessibilityTree::end_frame(int visit) {
    if (!collector_) return;
    nodes_.clear();
    sources_.clear();
    for (NodeCollector::Entry& entry : collector_->finish()) {
        nodes_.push_back(std::move(entry.node));
        sources_.push_back(entry.source);
    }
    collector_.reset();
    ++version_;
    visit_ = visit;
}

bool AccessibilityTree::handle(const AccessibleRequest& request) {
    const auto node = std::ranges::find(nodes_, request.key, &AccessibleNode::key);
    if (node == nodes_.end() || (node->is_disabled && request.kind != RequestKind::Reveal)) return true;
    const Source& source = sources_[static_cast<std::size_t>(node - nodes_.begin())];
    const ImRect rect{node->rect.x, node->rect.y, node->rect.right(), node->rect.bottom()};
    // The screen reader has a focus of its own, and the user should not hear of a second one.
    if (request.kind != RequestKind::Fill || !node->is_being_edited) ImGui::SetNavCursorVisible(false);
    switch (request.kind) {
        case RequestKind::Reveal: ImGui::ScrollToRect(source.window, rect); break;
        case RequestKind::Press: {
            if (node->is_field()) return edit_field(request, source);
            // Like a click, a press closes the menus that do not contain the control. If the control is the button of
            // such a menu, it is not activated, because that would open the menu again.
            const int popup_count = ImGui::GetCurrentContext()->OpenPopupStack.Size;
            ImGui::ClosePopupsOverWindow(source.window, false);
            const bool has_closed = ImGui::GetCurrentContext()->OpenPopupStack.Size < popup_count;
            if (has_closed && node->is_expanded == true) break;
            collector_->requested_id = source.id;
            activate_item(source.id, ImGuiActivateFlags_None);
            break;
        }
        case RequestKind::Fill:
        case RequestKind::Submit:
            // Dear ImGui skips a field of several lines that is out of view.
            if (!source.window->InnerClipRect.Overlaps(rect)) ImGui::ScrollToRect(source.window, rect);
            if (node->is_field()) return edit_field(request, source);
            break;
        case RequestKind::Leave:
            if (ImGui::GetActiveID() == source.id) ImGui::ClearActiveID();
            break;
        case RequestKind::Increase:
        case RequestKind::Decrease:
            collector_->requested_id = source.id;
            collector_->requested_steps = request.kind == RequestKind::Increase ? 1 : -1;
            break;
    }
    return true;
}

// Activates the field, and then does what else the request asks for.
bool AccessibilityTree::edit_field(const AccessibleRequest& request, const Source& field) {
    if (ImGui::GetActiveID() != field.id) {
        activate_item(field.id, ImGuiActivateFlags_PreferInput);
        return false;
    }
    if (request.kind == RequestKind::Fill) collector_->requested_text = request.text;
    if (request.kind == RequestKind::Submit) {
        if (!ImGui::GetIO().WantTextInput) return false; // the key would be taken for a command
        tap_key(ImGuiKey_Enter);
    }
    return true;
}

} // namespace app
