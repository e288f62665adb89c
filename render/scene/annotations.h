// Annotations that direct attention to items on the stage: halos and numbered badges.
#pragma once

#include <cstddef>

#include "render/scene/scene.h"
#include "render/scene/view.h"

namespace render {

inline constexpr float kHaloOutlineOpacity = 0.85F;

// Returns the opacity of the soft glow. The values look equally strong in both themes.
inline float halo_glow_opacity(const Theme& theme) {
    return theme.dark ? 0.24F : 0.16F;
}

// Draws a soft halo of `width` pixels around a highlighted disc. All halos are recorded in Scene::halos.
void draw_halo(Scene& scene, const Theme& theme, Point center, float radius, float width);
// Draws a halo around a line of text, a log or an entry. `em` is the size of the text near it.
void draw_halo(Scene& scene, const Theme& theme, Rect rect, float em);

void draw_number_badge(Scene& scene, const View& view, Point center, std::size_t number, Color fill);

// Draws numbered badges on the items to which the sentences next to the picture refer (View::numbered). Must be called
// when the scene is complete, because it finds them by their hit areas.
void draw_number_badges(Scene& scene, const View& view);

} // namespace render
