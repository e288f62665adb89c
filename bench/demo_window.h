// Dear ImGui's own demo window, as a baseline for our frames.
#pragma once

struct ImGuiWindow;

namespace bench {

// Makes the demo window fill the screen, and expands its sections, since by default it shows little more than their
// names. ImGui::ShowDemoWindow must have been called.
ImGuiWindow& open_demo_window();

} // namespace bench
