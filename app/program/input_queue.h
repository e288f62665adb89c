// Passes input to Dear ImGui one user action per frame, such as a key press with its modifiers, a character or a click.
// Actions therefore have the same effect even if several accumulate during a slow frame.
#pragma once

#include <imgui_internal.h>

#include <cstddef>
#include <span>
#include <vector>

namespace app {

// Returns the number of events at the front of the queue that belong to one action.
std::size_t count_events_of_first_action(std::span<const ImGuiInputEvent> events);

class InputQueue {
  public:
    // Call right before ImGui::NewFrame. Removes the events that belong to later frames from ImGui's queue.
    void before_new_frame();
    // Call right after ImGui::NewFrame. Puts those events back, because Dear ImGui detects changes by comparing new
    // input with the newest events in its queue.
    void after_new_frame();

    // Delays input for a few frames. Call when a field or a dialog opens or closes, because the next input is meant for
    // the new state.
    void delay_input() { delay_frames_ = kDelayFrames; }

    // Returns whether there is input that no frame has handled yet.
    static bool has_pending_input();
    // Returns whether input from another source must wait, because it would overtake earlier input or meet a new state.
    bool is_busy() const { return delay_frames_ > 0 || has_pending_input(); }

  private:
    // ImGui gives the keyboard focus to a field two frames after it was requested.
    static constexpr int kDelayFrames = 3;

    void restore_queue();

    std::vector<ImGuiInputEvent> deferred_;
    int delay_frames_ = kDelayFrames; // the first frames have no layout yet
};

} // namespace app
