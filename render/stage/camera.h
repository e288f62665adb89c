// Zooms in on a part of the stage by translating and scaling the finished scene.
#pragma once

#include "render/scene/scene.h"
#include "render/scene/view.h"
#include "render/stage/node_layout.h"

namespace render {

// The visible part of the stage: the point shown at the center of the area, and the zoom factor.
struct Viewport {
    Point center;
    float zoom = 1; // at least 1

    friend bool operator==(const Viewport&, const Viewport&) = default;
};

// Returns the viewport at the camera's current position. It never extends beyond the area.
Viewport viewport_of(const Camera& camera, const StageLayout& layout, Rect area);

// Translates and scales a scene that fills its area, so that the area shows only the viewport.
void apply_zoom(Scene& scene, const Viewport& viewport);

} // namespace render
