// Paints a scene with Dear ImGui.
#pragma once

#include <imgui.h>

#include "render/scene.h"

namespace render {

// The fonts for text, created by the program. Each text has its own size.
struct PaintFonts {
    ImFont* regular = nullptr;
    ImFont* semibold = nullptr;
    ImFont* bold = nullptr;
};

// Adds `offset` to every point, for scenes that are laid out at the origin.
void paint(const Scene& scene, ImDrawList& draw_list, const PaintFonts& fonts, Point offset = {});

} // namespace render
