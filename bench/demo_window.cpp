#include "bench/demo_window.h"

// Neither the program nor the library that it links includes the demo.
#include <imgui.h>
#undef IMGUI_DISABLE_DEMO_WINDOWS
#include <imgui_internal.h>
#include <imgui_demo.cpp> // NOLINT(bugprone-suspicious-include)

#include <initializer_list>

ImGuiWindow& bench::open_demo_window() {
    ImGuiWindow* window = ImGui::FindWindowByName("Dear ImGui Demo");
    ImGui::SetWindowPos(window, {0, 0});
    ImGui::SetWindowSize(window, ImGui::GetIO().DisplaySize);
    for (const char* section : {"Help", "Configuration", "Window options", "Widgets", "Layout & Scrolling",
                                "Popups & Modal windows", "Tables & Columns", "Inputs & Focus"}) {
        window->StateStorage.SetInt(window->GetID(section), 1);
    }
    return *window;
}
