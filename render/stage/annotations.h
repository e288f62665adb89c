// Annotations that direct attention to items on the stage: halos, arrows and numbered badges.
#pragma once

#include <cstddef>
#include <functional>

#include "render/scene.h"
#include "render/stage/canvas.h"
#include "render/view.h"

namespace render {

// Draws a soft halo around a highlighted disc. `thickness` is in em. All halos are recorded in Scene::halos.
void draw_halo(const StageCanvas& canvas, Point center, float radius, float thickness);

// Draws a halo around a line of text, a log or an entry.
void draw_halo(const StageCanvas& canvas, Rect rect, float rounding);

void draw_link_halo(const StageCanvas& canvas, Point from, Point to);

inline constexpr float kMessageHalo = 0.8F; // thickness in em

// Draws an arrow to a message from the first free side that `is_unambiguous` accepts. The predicate returns whether an
// arrow with that tail cannot be mistaken for an arrow to another message.
void point_at_message(const StageCanvas& canvas, Point center, float radius,
                      const std::function<bool(Point tail)>& is_unambiguous);

// Draws an arrow to an entry from below if it fits. The arrow may cover `label`, the label of the entry's own node.
void point_at_entry(const StageCanvas& canvas, Rect rect, Rect label);

void draw_number_badge(Scene& scene, const View& view, Point center, std::size_t number, Color fill);

// Draws numbered badges on the items to which the sentences next to the picture refer (View::numbered). Must be called
// when the scene is complete, because it finds them by their hit areas.
void draw_number_badges(Scene& scene, const View& view);

} // namespace render
