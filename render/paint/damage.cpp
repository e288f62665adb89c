#include "render/paint/damage.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "raft/sim/random.h"

namespace render {
namespace {

constexpr int kTileSize = DamageTracker::kTileSize;
constexpr int kNoIndex = -1;

// Each step is a bijection of `hash` and of `value`, so a single changed value always changes the result. Several
// changes cancel each other with a probability of about 2^-64.
std::uint64_t add_to_hash(std::uint64_t hash, std::uint64_t value) {
    return sim::mix_bits(hash ^ value);
}

std::uint64_t bits_of(ImVec2 point) {
    std::uint64_t bits = 0;
    std::memcpy(&bits, &point, sizeof bits);
    return bits;
}

std::uint64_t hash_of(const ImDrawVert& vertex) {
    return add_to_hash(add_to_hash(add_to_hash(1, vertex.col), bits_of(vertex.pos)), bits_of(vertex.uv));
}

PixelRect intersection(const PixelRect& a, const PixelRect& b) {
    return {std::max(a.left, b.left), std::max(a.bottom, b.bottom), std::min(a.right, b.right), std::min(a.top, b.top)};
}

// Rounds a clip rectangle exactly as Dear ImGui's OpenGL backend does.
PixelRect scissor_of(const ImVec4& clip, const ImDrawData& frame) {
    const ImVec2 scale = frame.FramebufferScale;
    const ImVec2 min{clip.x * scale.x, clip.y * scale.y};
    const ImVec2 max{clip.z * scale.x, clip.w * scale.y};
    const PixelRect viewport = viewport_of(frame);
    const auto left = static_cast<int>(min.x);
    const auto bottom = static_cast<int>(static_cast<float>(viewport.top) - max.y);
    return intersection(
        viewport, {left, bottom, left + static_cast<int>(max.x - min.x), bottom + static_cast<int>(max.y - min.y)});
}

// The inverse of scissor_of, which truncates the corner and the size. Both get a margin against rounding errors.
ImVec4 clip_rect_of(const PixelRect& scissor, const ImDrawData& frame) {
    constexpr float kMargin = 0.25F;
    const ImVec2 scale = frame.FramebufferScale;
    const int height = viewport_of(frame).top;
    return {(static_cast<float>(scissor.left) + kMargin) / scale.x,
            (static_cast<float>(height - scissor.top) - 2 * kMargin) / scale.y,
            (static_cast<float>(scissor.right) + 2 * kMargin) / scale.x,
            (static_cast<float>(height - scissor.bottom) - kMargin) / scale.y};
}

// Returns the tiles, as the first one and the end, that hold the pixels between two coordinates and within two edges.
// A pixel is drawn only if its centre is covered, so this has half a pixel to spare for the rasteriser's rounding.
std::pair<std::uint16_t, std::uint16_t> tiles_between(float min, float max, int edge, int end_edge) {
    min = std::max(min, static_cast<float>(edge));
    max = std::min(max, static_cast<float>(end_edge) - 0.25F);
    const bool has_pixels = min <= max; // false for NaN, too
    if (!has_pixels) return {};
    return {static_cast<std::uint16_t>(static_cast<int>(min) / kTileSize),
            static_cast<std::uint16_t>(static_cast<int>(max) / kTileSize + 1)};
}

float min_of(float a, float b, float c) {
    return std::min(std::min(a, b), c);
}

float max_of(float a, float b, float c) {
    return std::max(std::max(a, b), c);
}

std::size_t tile_count(int pixels) {
    return static_cast<std::size_t>((pixels + kTileSize - 1) / kTileSize);
}

} // namespace

PixelRect viewport_of(const ImDrawData& frame) {
    return {.right = std::max(0, static_cast<int>(frame.DisplaySize.x * frame.FramebufferScale.x)),
            .top = std::max(0, static_cast<int>(frame.DisplaySize.y * frame.FramebufferScale.y))};
}

std::vector<PixelRect> merge_into_bands(std::span<const PixelRect> rects) {
    std::vector<PixelRect> bands;
    for (const PixelRect& rect : rects) {
        if (bands.empty() || rect.bottom > bands.back().top) bands.push_back(rect);
        PixelRect& band = bands.back();
        band.left = std::min(band.left, rect.left);
        band.right = std::max(band.right, rect.right);
        band.top = std::max(band.top, rect.top);
    }
    return bands;
}

void DamageTracker::note_upload(const ImTextureData& texture) {
    if (texture.Status == ImTextureStatus_WantCreate) invalidate(); // it may get the id of a deleted texture
    if (texture.Status != ImTextureStatus_WantUpdates) return;
    const ImTextureRect& updated = texture.UpdateRect;
    const auto u = [&](int x) { return static_cast<float>(x) / static_cast<float>(texture.Width); };
    const auto v = [&](int y) { return static_cast<float>(y) / static_cast<float>(texture.Height); };
    // Linear filtering also reads the neighbouring texels.
    const ImVec4 area{u(updated.x - 1), v(updated.y - 1), u(updated.x + updated.w + 1), v(updated.y + updated.h + 1)};
    const ImVec4 earlier = uploaded_area_.value_or(area);
    uploaded_area_ = ImVec4{std::min(area.x, earlier.x), std::min(area.y, earlier.y), std::max(area.z, earlier.z),
                            std::max(area.w, earlier.w)};
}

std::optional<DamageTracker::Damage> DamageTracker::compare_with_previous(const ImDrawData& frame, ImU32 background) {
    const PixelRect viewport = viewport_of(frame);
    const bool is_comparable = is_valid_ && viewport == viewport_ && background == background_;
    is_valid_ = true;
    viewport_ = viewport;
    background_ = background;
    ++frame_count_;

    columns_ = tile_count(viewport.right);
    std::swap(hashes_, previous_hashes_);
    // Each hash begins with the display size, because another size maps the same vertices to other pixels.
    hashes_.assign(columns_ * tile_count(viewport.top), add_to_hash(1, bits_of(frame.DisplaySize)));
    list_commands(frame);
    triangles_.clear();
    for (std::uint32_t command = 0; command < commands_.size(); ++command)
        hash_triangles(frame, command);
    uploaded_area_.reset();
    if (!is_comparable) return std::nullopt;

    merge_changed_tiles();
    // Clearing and drawing many rectangles costs more for each pixel than one pass over the whole frame.
    const std::ptrdiff_t unchanged_tiles = std::ranges::count(rect_of_tile_, kNoIndex);
    if (3 * unchanged_tiles < std::ssize(rect_of_tile_)) return std::nullopt;
    assign_triangles_to_rects();
    build_draw_data(frame);
    return Damage{rects_, &draw_data_};
}

void DamageTracker::list_commands(const ImDrawData& frame) {
    IM_ASSERT(frame.DisplayPos.x == 0 && frame.DisplayPos.y == 0 && "The program has a single viewport");
    commands_.clear();
    std::size_t first_vertex = 0;
    for (const ImDrawList* list : frame.CmdLists) {
        for (const ImDrawCmd& command : list->CmdBuffer) {
            IM_ASSERT(command.UserCallback == nullptr && "What a callback draws cannot be hashed");
            const PixelRect scissor = scissor_of(command.ClipRect, frame);
            if (command.ElemCount == 0 || scissor.is_empty()) continue;
            commands_.push_back({&command, list->VtxBuffer.Data + command.VtxOffset,
                                 list->IdxBuffer.Data + command.IdxOffset, first_vertex + command.VtxOffset, scissor});
        }
        first_vertex += static_cast<std::size_t>(list->VtxBuffer.Size);
    }
    copied_vertices_.assign(first_vertex, kNoIndex);
}

bool DamageTracker::samples_uploaded_area(const ImDrawVert& a, const ImDrawVert& b, const ImDrawVert& c) const {
    return uploaded_area_ && max_of(a.uv.x, b.uv.x, c.uv.x) > uploaded_area_->x &&
           max_of(a.uv.y, b.uv.y, c.uv.y) > uploaded_area_->y && min_of(a.uv.x, b.uv.x, c.uv.x) < uploaded_area_->z &&
           min_of(a.uv.y, b.uv.y, c.uv.y) < uploaded_area_->w;
}

// Adds the command's triangles to triangles_, and to the hashes of the tiles that their bounding boxes touch.
void DamageTracker::hash_triangles(const ImDrawData& frame, std::uint32_t command_index) {
    const Command& command = commands_[command_index];
    const PixelRect scissor = command.scissor;
    std::uint64_t command_hash = add_to_hash(1, command.source->GetTexID());
    for (const int edge : {scissor.left, scissor.bottom, scissor.right, scissor.top})
        command_hash = add_to_hash(command_hash, static_cast<std::uint64_t>(edge));
    const auto height = static_cast<float>(viewport_.top);
    const ImVec2 scale{static_cast<float>(viewport_.right) / frame.DisplaySize.x, height / frame.DisplaySize.y};

    const ImDrawIdx* const end = command.indexes + command.source->ElemCount;
    for (const ImDrawIdx* indexes = command.indexes; indexes != end; indexes += 3) {
        const ImDrawVert& a = command.vertices[indexes[0]];
        const ImDrawVert& b = command.vertices[indexes[1]];
        const ImDrawVert& c = command.vertices[indexes[2]];
        const auto [first_column, end_column] =
            tiles_between(min_of(a.pos.x, b.pos.x, c.pos.x) * scale.x, max_of(a.pos.x, b.pos.x, c.pos.x) * scale.x,
                          scissor.left, scissor.right);
        const auto [first_row, end_row] =
            tiles_between(height - max_of(a.pos.y, b.pos.y, c.pos.y) * scale.y,
                          height - min_of(a.pos.y, b.pos.y, c.pos.y) * scale.y, scissor.bottom, scissor.top);
        if (first_column == end_column || first_row == end_row) continue;
        triangles_.push_back({indexes, command_index, {first_column, end_column, first_row, end_row}});

        std::uint64_t hash = add_to_hash(add_to_hash(add_to_hash(command_hash, hash_of(a)), hash_of(b)), hash_of(c));
        // The triangle may be unchanged while its texels are new. Adding the frame's number marks its tiles as changed.
        if (samples_uploaded_area(a, b, c)) hash = add_to_hash(hash, frame_count_);
        for (std::size_t row = first_row; row < end_row; ++row) {
            for (std::size_t tile = row * columns_ + first_column; tile < row * columns_ + end_column; ++tile)
                hashes_[tile] = add_to_hash(hashes_[tile], hash);
        }
    }
}

// Fills rects_ and rect_of_tile_. Each run of changed tiles in a row becomes a rectangle, or extends the rectangle
// below it if that has the same columns.
void DamageTracker::merge_changed_tiles() {
    rects_.clear();
    rect_of_tile_.assign(hashes_.size(), kNoIndex);
    const auto has_changed = [this](std::size_t tile) { return hashes_[tile] != previous_hashes_[tile]; };
    for (std::size_t first = 0; first < hashes_.size(); ++first) {
        if (!has_changed(first) || rect_of_tile_[first] != kNoIndex) continue;
        std::size_t end = first + 1;
        while (end % columns_ != 0 && has_changed(end))
            ++end;
        const int left = static_cast<int>(first % columns_) * kTileSize;
        const int bottom = static_cast<int>(first / columns_) * kTileSize;
        const PixelRect run = intersection(
            viewport_, {left, bottom, left + static_cast<int>(end - first) * kTileSize, bottom + kTileSize});

        int index = first >= columns_ ? rect_of_tile_[first - columns_] : kNoIndex;
        PixelRect* const below = index == kNoIndex ? nullptr : &rects_[static_cast<std::size_t>(index)];
        if (below != nullptr && below->left == run.left && below->right == run.right) {
            below->top = run.top;
        } else {
            index = static_cast<int>(rects_.size());
            rects_.push_back(run);
        }
        for (std::size_t tile = first; tile < end; ++tile)
            rect_of_tile_[tile] = index;
    }
}

void DamageTracker::assign_triangles_to_rects() {
    if (rect_triangles_.size() < rects_.size()) rect_triangles_.resize(rects_.size());
    for (std::vector<const Triangle*>& assigned : rect_triangles_)
        assigned.clear();
    for (const Triangle& triangle : triangles_) {
        const TileRange& tiles = triangle.tiles;
        for (std::size_t row = tiles.first_row; row < tiles.end_row; ++row) {
            for (std::size_t column = tiles.first_column; column < tiles.end_column; ++column) {
                const int rect = rect_of_tile_[row * columns_ + column];
                if (rect == kNoIndex) continue;
                std::vector<const Triangle*>& assigned = rect_triangles_[static_cast<std::size_t>(rect)];
                if (assigned.empty() || assigned.back() != &triangle) assigned.push_back(&triangle);
            }
        }
    }
}

// Copies the triangles of each rectangle into draw_list_, with a new draw command whenever the scissor or the texture
// changes.
void DamageTracker::build_draw_data(const ImDrawData& frame) {
    static_assert(sizeof(ImDrawIdx) == 4, "One list must be able to hold the vertices of a whole frame");
    ImVector<ImDrawCmd>& commands = draw_list_.CmdBuffer;
    ImVector<ImDrawVert>& vertices = draw_list_.VtxBuffer;
    ImVector<ImDrawIdx>& indexes = draw_list_.IdxBuffer;
    commands.resize(0);
    vertices.resize(0);
    indexes.resize(0);
    PixelRect current_scissor;
    for (std::size_t rect = 0; rect < rects_.size(); ++rect) {
        for (const Triangle* triangle : rect_triangles_[rect]) {
            const Command& command = commands_[triangle->command];
            const PixelRect scissor = intersection(command.scissor, rects_[rect]);
            if (scissor != current_scissor || commands.back().GetTexID() != command.source->GetTexID()) {
                current_scissor = scissor;
                commands.push_back({});
                commands.back().ClipRect = clip_rect_of(scissor, frame);
                commands.back().TexRef = command.source->TexRef;
                commands.back().IdxOffset = static_cast<unsigned>(indexes.Size);
            }
            for (const ImDrawIdx index : std::span(triangle->indexes, 3)) {
                int& copy = copied_vertices_[command.first_vertex + index];
                if (copy == kNoIndex) {
                    copy = vertices.Size;
                    vertices.push_back(command.vertices[index]);
                }
                indexes.push_back(static_cast<ImDrawIdx>(copy));
            }
            commands.back().ElemCount += 3;
        }
    }
    draw_data_ = frame;
    draw_data_.CmdLists.resize(0);
    draw_data_.CmdLists.push_back(&draw_list_);
    draw_data_.TotalVtxCount = vertices.Size;
    draw_data_.TotalIdxCount = indexes.Size;
}

} // namespace render
