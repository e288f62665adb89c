// Paints a scene with Dear ImGui.
#pragma once

#include <imgui.h>

#include <cstddef>
#include <span>
#include <vector>

#include "render/paint/paint_cache.h"
#include "render/scene/scene.h"

namespace render {

// The fonts for text, created by the program. Each text has its own size.
struct PaintFonts {
    ImFont* regular = nullptr;
    ImFont* semibold = nullptr;
    ImFont* bold = nullptr;
};

// Adds `offset` to every point, for scenes that are laid out at the origin.
void paint(const Scene& scene, ImDrawList& draw_list, const PaintFonts& fonts, Point offset = {});

// Paints like paint(), but faster: if a shape is the same as in the last two calls, it reuses that shape's triangles.
class ScenePainter {
  public:
    void paint(const Scene& scene, ImDrawList& draw_list, const PaintFonts& fonts, Point offset);

  private:
    // Consecutive shapes that have not changed form a batch. The slot of the first one keeps the triangles of them all.
    struct Slot {
        Shape shape;
        std::size_t batch_size = 0; // 0: no batch begins here
        Triangles triangles = {};
    };

    static bool has_shape(const Slot& slot, const Shape& shape) { return slot.shape == shape; }
    void fit_slots_to(std::span<const Shape> shapes);
    std::size_t end_of_unchanged(std::span<const Shape> shapes, std::size_t first, std::size_t max_end) const;

    std::vector<Slot> slots_; // by position in the scene
    Surface surface_;
    Point offset_;
};

} // namespace render
