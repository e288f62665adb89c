// Checks that messages and partition lines do not cover nodes, entries or text.

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <variant>
#include <vector>

#include "raft/core/message.h"
#include "render/scene/emphasis.h"
#include "tests/picture/color_names.h"
#include "tests/picture/scene_checks.h"

namespace picture_tests {

namespace {

using namespace render;

constexpr float kTolerance = 0.75F; // in pixels; a smaller overlap is invisible

// The circles of nodes and clients.
std::vector<HitArea> circles_of(const Scene& scene) {
    std::vector<HitArea> found;
    for (const HitArea& area : scene.hits) {
        if (std::holds_alternative<NodeTarget>(area.target) || std::holds_alternative<ClientTarget>(area.target))
            found.push_back(area);
    }
    return found;
}

bool is_endpoint_of(const Target& target, const raft::Message& message) {
    if (const auto* node = std::get_if<NodeTarget>(&target))
        return node->node == message.from || node->node == message.to;
    return is_client_message(message) && std::get<ClientTarget>(target).client == raft::client_of(message);
}

// A message touches no circle but those of its two ends.
void expect_messages_avoid_circles(const Scene& scene, const sim::World& world) {
    const std::vector<HitArea> circles = circles_of(scene);
    for (const HitArea& area : scene.hits) {
        const auto* target = std::get_if<MessageTarget>(&area.target);
        if (target == nullptr) continue;
        const raft::Message& message = world.network.find(target->message)->message;
        for (const HitArea& circle : circles) {
            if (is_endpoint_of(circle.target, message)) continue;
            const Point offset = area.a - circle.a;
            EXPECT_GE(std::hypot(offset.x, offset.y), circle.radius - kTolerance)
                << "a message " << (is_client_message(message) ? "of a client" : "between nodes")
                << " overlaps a circle that is not one of its endpoints";
        }
    }
}

// A message between a client and a node has no link to follow, so it must not overlap any text.
void expect_client_messages_avoid_text(const Scene& scene, const sim::World& world) {
    constexpr float kDotRadius = 0.7F; // relative to the radius of its hit area
    for (const HitArea& area : scene.hits) {
        const auto* target = std::get_if<MessageTarget>(&area.target);
        if (target == nullptr || !is_client_message(world.network.find(target->message)->message)) continue;
        for (const Shape& shape : scene.shapes) {
            const auto* text = std::get_if<Text>(&shape);
            if (text == nullptr || is_carried(scene, *text)) continue;
            const Rect bounds = glyph_bounds(*text);
            const float x = std::max({bounds.x - area.a.x, area.a.x - bounds.right(), 0.0F});
            const float y = std::max({bounds.y - area.a.y, area.a.y - bounds.bottom(), 0.0F});
            EXPECT_GT(std::hypot(x, y), kDotRadius * area.radius - kTolerance)
                << "a client message overlaps \"" << text->text << "\"";
        }
    }
}

// A partition line crosses no circle and no entry.
void expect_partition_lines_avoid_items(const Scene& scene, const Theme& theme) {
    const ColorNames names(theme);
    const std::vector<HitArea> circles = circles_of(scene);
    for (const Shape& shape : scene.shapes) {
        const auto* partition_line = std::get_if<Polyline>(&shape);
        if (partition_line == nullptr || partition_line->stroke.dash <= 0) continue;
        for (std::size_t i = 1; i < partition_line->points.size(); ++i) {
            for (const HitArea& circle : circles) {
                EXPECT_GE(distance_to_line(partition_line->points[i - 1], partition_line->points[i], circle.a),
                          circle.radius - kTolerance)
                    << "the line of a partition runs through a circle";
            }
            for (const HitArea& area : scene.hits) {
                if (!std::holds_alternative<EntryTarget>(area.target)) continue;
                EXPECT_FALSE(line_touches(*area.rect, partition_line->points[i - 1], partition_line->points[i]))
                    << "the line of a partition runs through an entry";
            }
        }
    }
}

} // namespace

void expect_no_overlaps(const Scene& scene, const sim::World& world, const View& view) {
    expect_messages_avoid_circles(scene, world);
    expect_client_messages_avoid_text(scene, world);
    expect_partition_lines_avoid_items(scene, *view.theme);
}

float distance_to_line(Point a, Point b, Point p) {
    const Point along = b - a;
    const float length_squared = std::max(along.x * along.x + along.y * along.y, 1e-6F);
    const float fraction = std::clamp(((p.x - a.x) * along.x + (p.y - a.y) * along.y) / length_squared, 0.0F, 1.0F);
    const Point nearest = a + along * fraction;
    return std::hypot(p.x - nearest.x, p.y - nearest.y);
}

} // namespace picture_tests
