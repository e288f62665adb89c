// Finds the parts of a frame that differ from the previous frame, which is known as damage tracking. The frame is
// divided into square tiles, and each tile gets a hash of the triangles that may touch it, in the order of drawing.
#pragma once

#include <imgui.h>

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace render {

// Whole pixels, counted from the bottom left corner as in OpenGL. `right` and `top` are exclusive.
struct PixelRect {
    int left = 0;
    int bottom = 0;
    int right = 0;
    int top = 0;

    int width() const { return right - left; }
    int height() const { return top - bottom; }
    bool is_empty() const { return right <= left || top <= bottom; }

    friend bool operator==(const PixelRect&, const PixelRect&) = default;
};

// The pixels that Dear ImGui's OpenGL backend draws to.
PixelRect viewport_of(const ImDrawData& frame);

// Returns one bounding rectangle for each run of rows that `rects` cover without a gap. `rects` must be sorted by their
// bottom edge.
std::vector<PixelRect> merge_into_bands(std::span<const PixelRect> rects);

class DamageTracker {
  public:
    static constexpr int kTileSize = 32; // pixels

    // To turn the previous frame into the new one, clear `rects` and then draw `triangles`.
    struct Damage {
        std::span<const PixelRect> rects; // disjoint, and sorted by their bottom edge
        ImDrawData* triangles = nullptr;  // clipped to `rects`
    };

    // The textures of `frame` must have been uploaded. Returns nullopt if the frame should be drawn completely: after
    // invalidate(), with a new size or background, or if more than two thirds of it have changed. The result is valid
    // until the next call.
    std::optional<Damage> compare_with_previous(const ImDrawData& frame, ImU32 background);

    // Call before each upload of a texture, because an unchanged triangle may then show other pixels.
    void note_upload(const ImTextureData& texture);
    // Call when the pixels of the previous frame are lost.
    void invalidate() { is_valid_ = false; }

  private:
    // Columns and rows of tiles. The ends are exclusive.
    struct TileRange {
        std::uint16_t first_column = 0;
        std::uint16_t end_column = 0;
        std::uint16_t first_row = 0;
        std::uint16_t end_row = 0;
    };
    // A draw command of the frame.
    struct Command {
        const ImDrawCmd* source = nullptr;
        const ImDrawVert* vertices = nullptr;
        const ImDrawIdx* indexes = nullptr;
        std::size_t first_vertex = 0; // how many of the frame's vertices come before vertices[0]
        PixelRect scissor;
    };
    struct Triangle {
        const ImDrawIdx* indexes = nullptr; // three of them
        std::uint32_t command = 0;          // an index into commands_
        TileRange tiles;
    };

    void list_commands(const ImDrawData& frame);
    void hash_triangles(const ImDrawData& frame, std::uint32_t command_index);
    bool samples_uploaded_area(const ImDrawVert& a, const ImDrawVert& b, const ImDrawVert& c) const;
    void merge_changed_tiles();
    void assign_triangles_to_rects();
    void build_draw_data(const ImDrawData& frame);

    bool is_valid_ = false;
    PixelRect viewport_;
    ImU32 background_ = 0;
    std::size_t columns_ = 0;
    std::vector<std::uint64_t> hashes_; // of each tile, row by row
    std::vector<std::uint64_t> previous_hashes_;
    std::optional<ImVec4> uploaded_area_; // bounds of the uploads since the previous frame: min u, min v, max u, max v
    std::uint64_t frame_count_ = 0;

    // These belong to the current frame. They are members so that their memory is reused.
    std::vector<Command> commands_;
    std::vector<Triangle> triangles_; // those that are not clipped away
    std::vector<PixelRect> rects_;
    std::vector<int> rect_of_tile_;                            // an index into rects_, or -1 for an unchanged tile
    std::vector<std::vector<const Triangle*>> rect_triangles_; // for each of rects_
    std::vector<int> copied_vertices_; // for each vertex of the frame, its index in draw_list_ or -1
    ImDrawList draw_list_{nullptr};
    ImDrawData draw_data_;
};

} // namespace render
