// Checks that hold for every picture, whichever fonts are installed.
#pragma once

#include "raft/sim/world.h"
#include "render/scene/scene.h"
#include "render/scene/view.h"
#include "render/timeline/timeline.h"

namespace picture_tests {

// Checks that no text is clipped, overlaps other text, extends beyond its background, is painted over, or is a key that
// the catalog lacks, and that every colour comes from the theme.
void expect_readable(const render::Scene& scene, const render::Theme& theme);

// Checks that the stage shows this world: every node in the colours of its role, every entry or a count of the hidden
// ones, every message between its two endpoints, and everything that is highlighted with a halo or undimmed.
void expect_stage(const render::Scene& scene, const sim::World& world, const render::View& view);

// Checks that each highlighted item is inside the scene, and has a halo unless the rest is dimmed.
void expect_highlights(const render::Scene& scene, const render::View& view);

// Returns the bounds of a text's glyphs, with the height of capitals.
render::Rect glyph_bounds(const render::Text& text);

// Returns whether the text is in an entry that a message carries. Like any two messages, such entries may cross.
bool is_carried(const render::Scene& scene, const render::Text& text);

// Returns the distance from `p` to the segment a–b.
float distance_to_line(render::Point a, render::Point b, render::Point p);

// Part of expect_stage(): no message overlaps a node or client other than its endpoints, and no partition line crosses
// an item.
void expect_no_overlaps(const render::Scene& scene, const sim::World& world, const render::View& view);

// Checks that message labels are nearest to their own messages, do not touch, have one form, and exist for every
// highlighted message.
void expect_labels(const render::Scene& scene, const sim::World& world, const render::View& view);

// Checks that the timeline shows its data: marks and arrows are at their times and on their lanes, and only routine
// messages are omitted.
void expect_timeline(const render::Scene& scene, const render::Timeline& timeline, const render::View& view,
                     sim::Time from, sim::Time to, sim::Time now);

} // namespace picture_tests
