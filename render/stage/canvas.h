// The canvas on which the parts of the stage draw: shared data, free space, and text that may cover links.
#pragma once

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "raft/sim/world.h"
#include "render/draw.h"
#include "render/geometry.h"
#include "render/scene.h"
#include "render/stage/emphasis.h"
#include "render/stage/node_layout.h"
#include "render/theme.h"
#include "render/view.h"

namespace render {

// Keeps track of occupied parts of the stage, so that text can be placed where it covers nothing.
class FreeSpace {
  public:
    explicit FreeSpace(Rect area) : area_(area) { occupied_.reserve(96); }

    void occupy(const Rect& rect) { occupied_.push_back(rect); }
    void occupy_disc(Point center, float radius) {
        // Approximates the disc by three rectangles, which leave the corners of its square free.
        const float half = 0.62F * radius;
        const float half_square = 0.7F * radius;
        occupy({center.x - half_square, center.y - half_square, 2 * half_square, 2 * half_square});
        occupy({center.x - radius, center.y - half, 2 * radius, 2 * half});
        occupy({center.x - half, center.y - radius, 2 * half, 2 * radius});
    }

    // Adds a thin line. Text may cover it, with a background of its own, if there is no better position.
    void add_line(Point a, Point b) { lines_.emplace_back(a, b); }
    bool is_crossed(const Rect& rect) const {
        return std::any_of(lines_.begin(), lines_.end(),
                           [&](const auto& line) { return line_touches(rect, line.first, line.second); });
    }

    // Returns whether the rectangle is inside the area and overlaps nothing.
    bool is_free(const Rect& rect) const {
        if (rect.x < area_.x || rect.y < area_.y || rect.right() > area_.right() || rect.bottom() > area_.bottom()) {
            return false;
        }
        return std::ranges::none_of(occupied_, [&](const Rect& other) { return overlap(rect, other); });
    }

  private:
    Rect area_;
    std::vector<Rect> occupied_;
    std::vector<std::pair<Point, Point>> lines_;
};

// The data that every part of the stage needs to draw itself.
struct StageCanvas {
    const sim::World& world;
    const View& view;
    const Theme& theme;
    const Catalog& catalog;
    const StageLayout& layout;
    Scene& scene;
    FreeSpace& space;
    const StageThemes& themes;

    // The same canvas with another of the picture's themes.
    StageCanvas with_theme(const Theme& other) const {
        return {world, view, other, catalog, layout, scene, space, themes};
    }

    // Returns the canvas for drawing a target. It has the dimmed theme if the picture highlights other targets.
    StageCanvas for_target(const Target& target) const {
        return with_theme(render::is_emphasized(view, world, target) ? themes.normal : themes.dimmed);
    }

    // Converts em of the stage's text to pixels.
    float em(float count = 1) const { return count * layout.em; }
    const NodeLayout& layout_of(raft::NodeId node) const { return layout.nodes[node]; }
    bool is_selected(const Target& target) const {
        const auto* node = std::get_if<NodeTarget>(&target);
        return view.selected == target || (node != nullptr && view.selected_nodes.contains(node->node));
    }
    bool is_hovered(const Target& target) const { return view.hovered == target; }
    bool has_halo(const Target& target) const { return render::has_halo(view, world, target); }
    bool is_highlighted(const Target& target) const { return render::is_highlighted(view, target); }
    bool is_highlighted(raft::NodeId node, NodePart part) const { return render::is_highlighted(view, node, part); }
};

// Like write(), but if a link crosses the text, it gets a background that hides the link.
void write_over_links(Scene& scene, const FreeSpace& space, const Theme& theme, Point at, std::string text,
                      const TextFormat& style);
void write_over_links(const StageCanvas& canvas, Point at, std::string text, const TextFormat& style);

// Returns the size in pixels of small text about entries. It is larger while presenting, to be readable from a
// distance.
float small_text_size(const StageCanvas& canvas);

} // namespace render
