// Draws the timeline's background: the time axis, the nodes' lanes and the partition lines.
#pragma once

#include "render/timeline/canvas.h"

namespace render {

struct Ticks {
    sim::Time step = sim::kSecond; // 1, 2 or 5 times a power of ten
    int decimals = 0;              // number of decimals, in seconds, that a step needs
};

// The smallest step for which the ticks are at least `min_gap` pixels apart. `span` is the duration that `width` pixels
// represent.
Ticks round_ticks(sim::Time span, float width, float min_gap);

// Draws the time axis, with ticks at round times.
void draw_axis(const TimelineCanvas& canvas);

// Draws a lane for each node with its roles: thin for a follower, thicker for a candidate, thick for a leader; hatched
// while stopped, dashed while paused.
void draw_lanes(const TimelineCanvas& canvas);

// Draws partitions as lines between the lanes of nodes that cannot reach each other.
void draw_partition_lines(const TimelineCanvas& canvas);

} // namespace render
