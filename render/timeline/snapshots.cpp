// Implements draw_snapshots, see marks.h.
#include <algorithm>

#include "render/color.h"
#include "render/pen.h"
#include "render/timeline/marks.h"

namespace render {

void draw_snapshots(const TimelineCanvas& canvas) {
    const float height = std::min(0.8F * canvas.pitch(), canvas.em(0.9F));
    const float width = 1.25F * height;
    const sim::Time apart = std::max<sim::Time>(canvas.time_of(1.5F * width), 1);
    for (std::size_t i = 0; i < canvas.timeline.outline->node_count(); ++i) {
        const auto node = static_cast<raft::NodeId>(i);
        const auto& all = canvas.timeline.outline->snapshots(node);
        const auto first_from = [&](sim::Time at) { return std::ranges::lower_bound(all, at); };
        for (auto one = first_from(canvas.from); one != all.end() && canvas.shows(*one);
             one = first_from(*one + apart)) {
            const Point at{canvas.x_of(*one), canvas.y_of(node)};
            // Beside its moment, because the mark of a commit often stands there.
            const float left = std::min(at.x + 0.4F * height, canvas.lanes.right() - width);
            const Rect box{left, at.y - height / 2, width, height};
            pile(canvas.scene, box, faded(canvas.theme.text, *one > canvas.now ? 0.4F : 1), canvas.theme.surface);
            canvas.scene.hits.push_back({.target = TimeTarget{*one}, .a = at, .b = at, .reach = width, .rect = {}});
        }
    }
}

} // namespace render
