#include "render/figures/quorum_picture.h"

#include <algorithm>

#include "render/scene/draw.h"
#include "render/scene/format.h"
#include "render/scene/text_layout.h"

namespace render {
namespace {

// In em.
constexpr float kQuorumRowHeight = 1.35F;
constexpr float kMaxColumnWidth = 2.1F;
constexpr float kDotRadius = 0.34F;
constexpr float kMinColumnsFraction = 0.45F; // minimum fraction of the width for the node columns

bool is_in_all(std::span<const QuorumRow> rows, raft::NodeId node) {
    return rows.size() > 1 && std::ranges::all_of(rows, [&](const QuorumRow& row) { return row.nodes.contains(node); });
}

} // namespace

float quorum_height(std::size_t rows, float em) {
    return em * kQuorumRowHeight * static_cast<float>(rows + 1);
}

Scene quorum_picture(std::span<const QuorumRow> rows, int nodes, const View& view, Rect area) {
    Scene scene{.area = area, .shapes = {}, .hits = {}, .halos = {}};
    const Theme& theme = *view.theme;
    const float em = view.font_size;
    const float size = crisp_size(em * kSmallText);
    float label_width = 0;
    for (const QuorumRow& row : rows)
        label_width = std::max(label_width, text_width(row.label, size, Weight::Regular));
    const float left = area.x + std::min(label_width + em, area.width * (1 - kMinColumnsFraction));
    const float pitch = std::min(em * kMaxColumnWidth, (area.right() - left) / static_cast<float>(nodes));
    const auto center_y = [&](std::size_t row) {
        return area.y + em * kQuorumRowHeight * (static_cast<float>(row) + 0.5F);
    };
    const auto baseline = [&](std::size_t row) { return center_y(row) + 0.5F * kCapHeight * size; };

    for (int i = 0; i < nodes; ++i) {
        const auto node = static_cast<raft::NodeId>(i);
        const float x = left + pitch * (static_cast<float>(i) + 0.5F);
        const bool common = is_in_all(rows, node);
        if (common) {
            const float half = std::min(pitch * 0.46F, em * 0.75F);
            scene.shapes.emplace_back(Box{.rect = {x - half, area.y + em * 0.05F, 2 * half, area.height - em * 0.1F},
                                          .rounding = half,
                                          .fill = theme.sunken,
                                          .stroke = {theme.text, em * 0.1F}});
        }
        const std::string name = view.catalog->names().brief(node);
        const TextFormat format{em * kSmallText, common ? Weight::Bold : Weight::SemiBold, Align::Center, theme.text};
        write(scene, {x, baseline(0)}, name, fitted(format, name, std::min(0.9F * pitch, 1.35F * em)));
        for (std::size_t row = 0; row < rows.size(); ++row) {
            const bool is_member = rows[row].nodes.contains(node);
            scene.shapes.emplace_back(Circle{.center = {x, center_y(row + 1)},
                                             .radius = em * (is_member ? kDotRadius : kDotRadius * 0.75F),
                                             .fill = is_member ? theme.text : kNone,
                                             .stroke = {theme.muted_text, is_member ? 0 : em * 0.08F}});
        }
    }
    for (std::size_t row = 0; row < rows.size(); ++row) {
        if (text_width(rows[row].label, size, Weight::Regular) > left - area.x) continue;
        write(scene, {area.x, baseline(row + 1)}, rows[row].label,
              {em * kSmallText, Weight::Regular, Align::Left, theme.muted_text});
    }
    return scene;
}

} // namespace render
