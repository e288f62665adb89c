#include "app/program/input_queue.h"

namespace app {
namespace {

bool is_modifier(ImGuiKey key) {
    return (key & ImGuiMod_Mask_) != 0 || (key >= ImGuiKey_LeftCtrl && key <= ImGuiKey_RightSuper);
}

// Collects the events of one user action, such as a key press.
struct ActionEvents {
    enum class Kind { None, Key, Character, Button, Wheel };
    Kind kind = Kind::None;
    ImGuiKey key = ImGuiKey_None;

    // Returns whether the event belongs to this action. The first key, character, button or wheel event sets `kind`.
    bool accepts(const ImGuiInputEvent& event) {
        switch (event.Type) {
            case ImGuiInputEventType_Key: return accepts_key(event.Key);
            // The character of a key follows directly after the key event.
            case ImGuiInputEventType_Text: return kind == Kind::Key || try_begin(Kind::Character);
            case ImGuiInputEventType_MouseButton: return try_begin(Kind::Button);
            case ImGuiInputEventType_MouseWheel: return kind == Kind::Wheel || try_begin(Kind::Wheel);
            // Mouse movements and focus changes are accepted only before an action has begun.
            default: return kind == Kind::None;
        }
    }

  private:
    bool try_begin(Kind new_kind) {
        if (kind != Kind::None) return false;
        kind = new_kind;
        return true;
    }

    bool accepts_key(const ImGuiInputEventKey& event) {
        if (is_modifier(event.Key)) return kind == Kind::None;
        // The release of the action's own key waits for the next frame, so that this frame sees the key down.
        if (!event.Down) return kind == Kind::None || (kind == Kind::Key && event.Key != key);
        key = event.Key;
        return try_begin(Kind::Key);
    }
};

} // namespace

std::size_t count_events_of_first_action(std::span<const ImGuiInputEvent> events) {
    ActionEvents action;
    std::size_t count = 0;
    while (count < events.size() && action.accepts(events[count]))
        ++count;
    return count;
}

void InputQueue::before_new_frame() {
    restore_queue();
    ImVector<ImGuiInputEvent>& queue = ImGui::GetCurrentContext()->InputEventsQueue;
    const std::span<const ImGuiInputEvent> queued(queue.Data, static_cast<std::size_t>(queue.Size));
    const std::size_t count = delay_frames_ > 0 ? 0 : count_events_of_first_action(queued);
    if (delay_frames_ > 0) --delay_frames_;
    deferred_.assign(queued.begin() + static_cast<std::ptrdiff_t>(count), queued.end());
    queue.resize(static_cast<int>(count));
}

void InputQueue::after_new_frame() {
    restore_queue();
}

void InputQueue::restore_queue() {
    ImVector<ImGuiInputEvent>& queue = ImGui::GetCurrentContext()->InputEventsQueue;
    for (const ImGuiInputEvent& event : deferred_)
        queue.push_back(event);
    deferred_.clear();
}

bool InputQueue::has_pending_input() {
    return ImGui::GetCurrentContext()->InputEventsQueue.Size > 0;
}

} // namespace app
