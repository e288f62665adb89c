// Draws mouse gestures: their preview on the stage, and their illustrations in the help.
//
// A slash through links cuts or restores them, and a lasso selects nodes. While the user drags, the picture previews
// the change, based on the hit areas of the scene.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "raft/core/node.h"
#include "render/scene/scene.h"
#include "render/scene/theme.h"

namespace render {

std::vector<LinkTarget> links_crossed(const Scene& scene, Point from, Point to);

// Returns the nodes whose center is inside `lasso`, which is treated as a closed polygon.
raft::NodeSet nodes_within(const Scene& scene, std::span<const Point> lasso);

// Returns the position of a point along a link, as a fraction (0 to 1) from its first node; 0.5 if there is no such
// link.
float fraction_along_link(const Scene& scene, const LinkTarget& link, Point at);

struct GestureStyle {
    const Theme& theme;
    float em = 16;
};

// `links` are the links that will change. If `restores` is set, the slash restores them instead of cutting them.
void draw_slash(Scene& scene, const GestureStyle& style, Point from, Point to, std::span<const LinkTarget> links,
                bool restores);
void draw_lasso(Scene& scene, const GestureStyle& style, std::span<const Point> lasso, raft::NodeSet nodes);

// A gesture in the help: the keys to hold, the mouse button, and the effect on a small stage or timeline.
struct GestureHelp {
    std::string_view text_key; // key of the text that describes the effect
    void (*draw)(Scene& scene, const Theme& theme, Rect area, float em);
    enum class Press { None, Click, DoubleClick, RightClick, Drag, RightDrag, Wheel } press = Press::Click;
    bool ctrl = false;
    bool shift = false;
};

std::span<const GestureHelp> gesture_helps();

// The picture fills `area`, which should be at least 15 by 6 em.
Scene gesture_help_scene(const GestureHelp& gesture, const Theme& theme, Rect area, float em);

} // namespace render
