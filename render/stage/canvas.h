// The canvas on which the parts of the stage draw: the data that they share.
#pragma once

#include <string>

#include "raft/sim/world.h"
#include "render/scene/draw.h"
#include "render/scene/emphasis.h"
#include "render/scene/free_space.h"
#include "render/scene/geometry.h"
#include "render/scene/scene.h"
#include "render/scene/theme.h"
#include "render/scene/view.h"
#include "render/stage/node_layout.h"

namespace render {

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

void write_over_links(const StageCanvas& canvas, Point at, std::string text, const TextFormat& style);

// Returns the size in pixels of small text about entries. It is larger while presenting, to be readable from a
// distance.
float small_text_size(const StageCanvas& canvas);

} // namespace render
