// Paints a scene with Dear ImGui.
#pragma once

#include <imgui.h>

#include "render/paint/paint_cache.h"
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

// Paints like paint(), but only copies the triangles of the shapes that are the same as in the last two calls.
class ScenePainter {
  public:
    void paint(const Scene& scene, ImDrawList& draw_list, const PaintFonts& fonts, Point offset);

  private:
    struct Slot {
        Shape shape;
        Triangles triangles = {};
        bool is_recorded = false;
    };

    std::vector<Slot> slots_; // by position in the scene
    Surface surface_;
    Point offset_;
};

} // namespace render
