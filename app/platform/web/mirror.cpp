#include "app/platform/web/mirror.h"

#include <emscripten.h>

#include <algorithm>
#include <initializer_list>
#include <utility>

#pragma clang diagnostic ignored "-Wextra-semi" // the macro EM_JS ends with a semicolon of its own

// NOLINTBEGIN: this is JavaScript.
EM_JS(void, raftarium_mirror_node,
      (ImGuiID key, int role, int area, const char* name, const char* value, const char* description, ImGuiID group,
       const char* group_name, int states, int percent, float x, float y, float width, float height),
      {
          const texts = [ name, value, description, group_name ].map(function(text) { return UTF8ToString(text); });
          Module.page.mirror.set(key, role, area, texts, group, states, percent, [ x, y, width, height ]);
      });
EM_JS(void, raftarium_mirror_order, (const ImGuiID* keys, int count, bool is_new_screen),
      { Module.page.mirror.arrange([... HEAP32.subarray(keys / 4, keys / 4 + count)], is_new_screen); });
// NOLINTEND

namespace app {
namespace {

// A browser needs about 0.2 ms to create and lay out an element.
constexpr std::size_t kMaxNewNodesPerFrame = 64;

// mirror.js reads the bits in this order.
int state_bits(const AccessibleNode& node) {
    int bits = 0;
    int bit = 1;
    for (const bool state :
         {node.is_on.has_value(), node.is_on == true, node.is_expanded.has_value(), node.is_expanded == true,
          node.is_current, node.is_disabled, node.is_being_edited, node.is_in_popup}) {
        if (state) bits |= bit;
        bit *= 2;
    }
    return bits;
}

} // namespace

void Mirror::update(const AccessibilityTree& tree) {
    const bool is_same_version = std::exchange(version_, tree.version()) == tree.version();
    if (is_complete_ && (is_same_version || tree.nodes() == nodes_)) return;
    const bool is_new_screen = std::exchange(visit_, tree.visit()) != tree.visit();
    // A new screen puts the focus on its title. Any other change may move it to any element, which must then be there.
    const bool may_wait = is_new_screen || !is_complete_;
    is_complete_ = true;
    std::size_t new_count = 0;
    std::vector<AccessibleNode> nodes;
    std::vector<ImGuiID> keys;
    for (const AccessibleNode& node : tree.nodes()) {
        const auto known = std::ranges::find(nodes_, node.key, &AccessibleNode::key);
        const bool is_over_limit = known == nodes_.end() && ++new_count > kMaxNewNodesPerFrame;
        // A field or a popup may take the focus at once.
        if (may_wait && is_over_limit && !node.is_field() && !node.is_in_popup) {
            is_complete_ = false;
            continue;
        }
        nodes.push_back(node);
        keys.push_back(node.key);
        if (known != nodes_.end() && *known == node) continue;
        raftarium_mirror_node(node.key, static_cast<int>(node.role), static_cast<int>(node.area), node.name.c_str(),
                              node.value.c_str(), node.description.c_str(), node.group, node.group_name.c_str(),
                              state_bits(node), node.percent, node.rect.x, node.rect.y, node.rect.width,
                              node.rect.height);
    }
    raftarium_mirror_order(keys.data(), static_cast<int>(keys.size()), is_new_screen);
    nodes_ = std::move(nodes);
}

} // namespace app
