// Dear ImGui's own demo window, as a baseline for our frames. Neither the program nor the library that it links
// includes it.
#include <imgui.h>
#undef IMGUI_DISABLE_DEMO_WINDOWS
#include <imgui_demo.cpp> // NOLINT(bugprone-suspicious-include)
