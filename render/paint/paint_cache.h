// Keeps the triangles of something that rarely changes, so that later frames only copy them.
#pragma once

#include <imgui.h>

#include <array>
#include <optional>
#include <utility>
#include <vector>

namespace render {

// Recorded triangles are valid only while all of this stays the same.
struct Surface {
    int font_texture = 0;                // Dear ImGui creates a new texture whenever it moves glyphs
    std::array<float, 4> clip_rect = {}; // Dear ImGui leaves out text that is clipped
    float scale = 0;

    friend bool operator==(const Surface&, const Surface&) = default;
};
Surface surface_of(const ImDrawList& list);

class Triangles {
  public:
    // Keeps what `paint()` adds to the list. It must only draw, and must not change the clip rectangle.
    template <class Paint>
    void record(ImDrawList& list, const Paint& paint) {
        const int first_vertex = list.VtxBuffer.Size;
        const int first_index = list.IdxBuffer.Size;
        paint();
        copy_from(list, first_vertex, first_index);
    }

    void add_to(ImDrawList& list) const;
    // Adds the triangles `count` times: moved by `step`, by twice `step`, and so on.
    void add_copies_to(ImDrawList& list, int count, ImVec2 step) const;

  private:
    void copy_from(const ImDrawList& list, int first_vertex, int first_index);

    void write_indexes(ImDrawList& list) const;

    std::vector<ImDrawVert> vertices_;
    std::vector<ImDrawIdx> indexes_; // into vertices_
};

template <class Key>
class PaintCache {
  public:
    // `key` must contain all that the result of `paint()` depends on, including its position and theme.
    template <class Paint>
    void draw(ImDrawList& list, Key key, const Paint& paint) {
        if (key == key_ && surface_of(list) == surface_) {
            triangles_.add_to(list);
            return;
        }
        key_ = std::move(key);
        surface_ = surface_of(list);
        triangles_.record(list, paint);
    }

  private:
    std::optional<Key> key_;
    Surface surface_;
    Triangles triangles_;
};

} // namespace render
