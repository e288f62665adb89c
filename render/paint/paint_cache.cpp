#include "render/paint/paint_cache.h"

#include <algorithm>

namespace render {

Surface surface_of(const ImDrawList& list) {
    const ImGuiIO& io = ImGui::GetIO();
    const ImVec2 min = list.GetClipRectMin();
    const ImVec2 max = list.GetClipRectMax();
    return {.font_texture = io.Fonts->TexData->UniqueID,
            .clip_rect = {min.x, min.y, max.x, max.y},
            .scale = io.DisplayFramebufferScale.x};
}

void Triangles::copy_from(const ImDrawList& list, int first_vertex, int first_index) {
    vertices_.assign(list.VtxBuffer.begin() + first_vertex, list.VtxBuffer.end());
    indexes_.assign(list.IdxBuffer.begin() + first_index, list.IdxBuffer.end());
    // Make the indexes relative to the first copied vertex.
    const auto base = static_cast<ImDrawIdx>(list._VtxCurrentIdx - vertices_.size());
    for (ImDrawIdx& index : indexes_)
        index -= base;
}

// Appends the indexes to the list. The caller must reserve the space first, and write the vertices afterwards.
void Triangles::write_indexes(ImDrawList& list) const {
    const ImDrawIdx base = list._VtxCurrentIdx;
    list._IdxWritePtr =
        std::ranges::transform(indexes_, list._IdxWritePtr, [base](ImDrawIdx index) { return base + index; }).out;
    list._VtxCurrentIdx += static_cast<unsigned>(vertices_.size());
}

void Triangles::add_to(ImDrawList& list) const {
    list.PrimReserve(static_cast<int>(indexes_.size()), static_cast<int>(vertices_.size()));
    write_indexes(list);
    list._VtxWritePtr = std::copy(vertices_.begin(), vertices_.end(), list._VtxWritePtr);
}

void Triangles::add_copies_to(ImDrawList& list, int count, ImVec2 step) const {
    list.PrimReserve(count * static_cast<int>(indexes_.size()), count * static_cast<int>(vertices_.size()));
    for (int copy = 1; copy <= count; ++copy) {
        const ImVec2 offset{step.x * static_cast<float>(copy), step.y * static_cast<float>(copy)};
        write_indexes(list);
        for (const ImDrawVert& vertex : vertices_)
            *list._VtxWritePtr++ = {{vertex.pos.x + offset.x, vertex.pos.y + offset.y}, vertex.uv, vertex.col};
    }
}

} // namespace render
