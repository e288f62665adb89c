#include "render/timeline/timeline_scene.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "render/scene/theme.h"
#include "render/timeline/arrows.h"
#include "render/timeline/canvas.h"
#include "render/timeline/lanes.h"
#include "render/timeline/leases.h"
#include "render/timeline/log_marks.h"
#include "render/timeline/marks.h"
#include "render/timeline/operations.h"

namespace render {

namespace {

// Shades the part after the current time. Events that have already been simulated remain visible through it.
void draw_shade(const TimelineCanvas& canvas) {
    const float x = canvas.clamped_x(canvas.now);
    if (x >= canvas.lanes.right()) return;
    canvas.scene.shapes.emplace_back(
        Box{.rect = {x, canvas.lanes.y, canvas.lanes.right() - x, canvas.lanes.height + canvas.operations_height},
            .rounding = 0,
            .fill = faded(canvas.theme.sunken, 0.72F),
            .stroke = {}});
}

// Draws the line of the current time, with gaps where marks have text.
void draw_playhead(const TimelineCanvas& canvas, const std::vector<Rect>& labels) {
    if (canvas.now < canvas.from || canvas.now > canvas.to) return;
    const float x = canvas.x_of(canvas.now);
    const float knob_radius = canvas.em(0.44F);
    const Point top{x, canvas.lanes.y - canvas.em(0.85F)};
    const Stroke stroke{canvas.theme.text, canvas.em(0.15F)};
    const float line_top = top_of_line(canvas, x, labels);
    if (line_top > canvas.lanes.y) canvas.scene.shapes.emplace_back(Line{top, {x, canvas.lanes.y}, stroke});
    const float start_y = line_top > canvas.lanes.y ? line_top : top.y;
    canvas.scene.shapes.emplace_back(
        Line{{x, start_y}, {x, canvas.lanes.bottom() + canvas.operations_height + canvas.em(0.25F)}, stroke});
    canvas.scene.shapes.emplace_back(Circle{top, knob_radius, canvas.theme.text, {}});
}

} // namespace

Rect lanes_area(Rect area, float font_size) {
    const float left = 2.6F * font_size;
    const float right = 1.4F * font_size;
    const float top = std::min(1.75F * font_size, 0.3F * area.height);
    const float bottom = std::min(0.5F * font_size, 0.05F * area.height);
    return {area.x + left, area.y + top, std::max(area.width - left - right, 1.0F),
            std::max(area.height - top - bottom, 1.0F)};
}

sim::Time time_at(float x, Rect area, float font_size, sim::Time from, sim::Time to) {
    const Rect lanes = lanes_area(area, font_size);
    const double fraction = std::clamp(static_cast<double>(x - lanes.x) / static_cast<double>(lanes.width), 0.0, 1.0);
    return from + static_cast<sim::Time>(std::llround(fraction * static_cast<double>(to - from)));
}

Scene timeline_scene(const Timeline& timeline, const View& view, Rect area, sim::Time from, sim::Time to, sim::Time now,
                     const TimelineOptions& options) {
    Scene scene{.area = area, .shapes = {}, .hits = {}};
    scene.shapes.reserve(256 + 2 * timeline.messages.arrows.size());
    to = std::max(to, from + 1);
    TimelineCanvas canvas{.timeline = timeline,
                          .view = view,
                          .theme = *view.theme,
                          .catalog = *view.catalog,
                          .scene = scene,
                          .lanes = lanes_area(area, view.font_size),
                          .label_rows = 0,
                          .operations_height = 0,
                          .from = from,
                          .to = to,
                          .now = now,
                          .font_size = view.font_size,
                          .filter = options.filter,
                          .bookmarks = options.bookmarks,
                          .alarms = options.alarms,
                          .items = options.items};
    canvas.operations_height = height_of_operations(canvas);
    canvas.lanes.height -= canvas.operations_height;
    // Labels go above the lanes, in up to two rows if the lanes keep enough space.
    if (canvas.pitch() >= canvas.em(0.95F) && canvas.fits_another_row()) canvas.label_rows = 1;
    if (canvas.pitch() >= canvas.em(1.45F) && canvas.fits_another_row()) canvas.label_rows = 2;
    draw_axis(canvas);
    draw_lease_bands(canvas);
    const std::vector<Loss> losses = draw_arrows(canvas);
    draw_partition_lines(canvas);
    draw_lanes(canvas);
    draw_losses(canvas, losses); // after the lanes: a message lost at a stopped node is drawn on top of its lane
    draw_operations(canvas);
    draw_shade(canvas);
    const std::vector<Rect> labels = draw_marks(canvas);
    draw_commits(canvas);
    draw_snapshots(canvas);
    draw_occurrences(canvas, options.occurrences);
    draw_causes(canvas, options.causes);
    draw_playhead(canvas, labels);
    return scene;
}

} // namespace render
