#include "render/paint/paint_cache.h"

#include <algorithm>
#include <span>

namespace render {

// Dear ImGui creates a new texture whenever it moves glyphs, and leaves out text that is clipped.
Surface surface_of(const ImDrawList& list) {
    const ImGuiIO& io = ImGui::GetIO();
    const ImVec2 min = list.GetClipRectMin();
    const ImVec2 max = list.GetClipRectMax();
    return {io.Fonts->TexData->UniqueID, {min.x, min.y, max.x, max.y, io.DisplayFramebufferScale.x}};
}

void Triangles::copy_from(const ImDrawList& list, int first_vertex, int first_index) {
    vertices_.assign(list.VtxBuffer.begin() + first_vertex, list.VtxBuffer.end());
    indexes_.assign(list.IdxBuffer.begin() + first_index, list.IdxBuffer.end());
    const auto base = static_cast<ImDrawIdx>(list._VtxCurrentIdx - vertices_.size());
    for (ImDrawIdx& index : indexes_)
        index -= base;
}

void Triangles::add_to(ImDrawList& list, ImVec2 offset) const {
    list.PrimReserve(static_cast<int>(indexes_.size()), static_cast<int>(vertices_.size()));
    const ImDrawIdx base = list._VtxCurrentIdx;
    list._IdxWritePtr =
        std::ranges::transform(indexes_, list._IdxWritePtr, [base](ImDrawIdx index) { return base + index; }).out;
    const std::span added(list._VtxWritePtr, vertices_.size());
    list._VtxWritePtr = std::copy(vertices_.begin(), vertices_.end(), list._VtxWritePtr);
    if (offset.x != 0 || offset.y != 0) {
        for (ImDrawVert& vertex : added)
            vertex.pos = {vertex.pos.x + offset.x, vertex.pos.y + offset.y};
    }
    list._VtxCurrentIdx += static_cast<unsigned>(vertices_.size());
}

} // namespace render
