// Looks up what a scene shows.
#pragma once

#include <algorithm>
#include <set>
#include <string_view>

#include "render/scene/scene.h"

namespace render_tests {

inline bool has_text(const render::Scene& scene, std::string_view expected) {
    return std::ranges::any_of(scene.shapes, [expected](const render::Shape& shape) {
        const auto* text = std::get_if<render::Text>(&shape);
        return text != nullptr && text->text == expected;
    });
}

// Returns the indexes of the node's visible entries.
inline std::set<raft::Index> entries_of(const render::Scene& scene, raft::NodeId node) {
    std::set<raft::Index> visible;
    for (const render::HitArea& hit : scene.hits) {
        const auto* entry = std::get_if<render::EntryTarget>(&hit.target);
        if (entry != nullptr && entry->node == node) visible.insert(entry->index);
    }
    return visible;
}

} // namespace render_tests
