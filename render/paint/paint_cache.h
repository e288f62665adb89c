#pragma once

// Keeps the triangles of something that rarely changes, so that later frames only copy them.

#include <imgui.h>

#include <array>
#include <optional>
#include <utility>
#include <vector>

namespace render {

// The font atlas, the clip rectangle and the scale. Triangles are valid only while these stay the same.
using Surface = std::pair<int, std::array<float, 5>>;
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
    // Adds them `count` times: moved by `step`, by twice `step`, and so on.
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
        if (key == key_ && surface_of(list) == surface_) return triangles_.add_to(list);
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
