#include "render/timeline/canvas.h"

#include <algorithm>

#include "render/scene/scene.h"

namespace render {

std::optional<TimelineItem> item_at(std::span<const TimelineItemArea> areas, Point at, float touch_size) {
    const TimelineItemArea* best = nullptr;
    float best_distance = 0;
    for (const TimelineItemArea& candidate : areas) {
        if (best != nullptr && candidate.item.kind < best->item.kind) continue;
        auto candidate_distance = distance_within(candidate.area, at);
        // All of a label belongs to its mark, even where the line of another mark passes behind it.
        if (candidate_distance && candidate.area.rect && candidate.item.kind >= TimelineItem::Kind::Mark)
            candidate_distance = -1.0F;
        if (!candidate_distance ||
            (best != nullptr && candidate.item.kind == best->item.kind && *candidate_distance >= best_distance))
            continue;
        best = &candidate;
        best_distance = *candidate_distance;
    }
    if (best == nullptr && touch_size > 0 && !areas.empty()) {
        const auto distance_to = [&](const TimelineItemArea& candidate) {
            return distance_within(candidate.area, at, touch_size);
        };
        const auto nearest = std::ranges::min_element(areas, is_nearer, distance_to);
        if (distance_to(*nearest)) best = &*nearest;
    }
    return best == nullptr ? std::nullopt : std::optional(best->item);
}

} // namespace render
