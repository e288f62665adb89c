#include "render/stage/message_paths.h"

#include <gtest/gtest.h>

#include <cmath>

namespace render {
namespace {

float gap_between(Point a, Point b) {
    return std::hypot(a.x - b.x, a.y - b.y);
}

// A path runs from ring to ring and never crosses a third node, for any cluster size.
TEST(LinkPath, bends_around_nodes_on_the_link) {
    int bent = 0;
    for (int nodes = 2; nodes <= 9; ++nodes) {
        for (const Rect area : {Rect{0, 0, 900, 440}, Rect{0, 0, 1130, 690}, Rect{0, 0, 1900, 1000}}) {
            const StageLayout layout = layout_nodes(nodes, area, area.height / 42);
            for (raft::NodeId from = 0; from < nodes; ++from) {
                for (raft::NodeId to = 0; to < nodes; ++to) {
                    if (from == to) continue;
                    const LinkPath path = link_path(from, to, layout);
                    bent += path.bulge == Point{} ? 0 : 1;
                    EXPECT_NEAR(gap_between(path.at(0), layout.nodes[from].center), layout.outer_radius(), 1);
                    EXPECT_NEAR(gap_between(path.at(1), layout.nodes[to].center), layout.outer_radius(), 1);
                    for (raft::NodeId other = 0; other < nodes; ++other) {
                        if (other == from || other == to) continue;
                        for (int i = 0; i <= 100; ++i) {
                            EXPECT_GT(gap_between(path.at(0.01F * static_cast<float>(i)), layout.nodes[other].center),
                                      layout.outer_radius())
                                << nodes << " nodes, from " << int{from} << " to " << int{to};
                        }
                    }
                }
            }
            if (nodes > 5) continue;
            EXPECT_EQ(bent, 0) << "up to five nodes no link has a node on it";
        }
    }
    EXPECT_GT(bent, 0);
}

// The cross of a cut link is on the straight link.
TEST(LinkPath, bent_path_of_lost_message_ends_at_the_cross) {
    int found = 0;
    for (int nodes = 6; nodes <= 9; ++nodes) {
        const StageLayout layout = layout_nodes(nodes, {0, 0, 900, 440}, 10);
        for (raft::NodeId from = 0; from < nodes; ++from) {
            for (raft::NodeId to = 0; to < nodes; ++to) {
                if (from == to) continue;
                const LinkPath full = link_path(from, to, layout);
                for (const float fraction : {0.3F, 0.5F, 0.8F}) {
                    const auto path = path_to_cut_marker(full, fraction, from, to, layout);
                    if (!path) continue;
                    ++found;
                    const Point cross{full.from.x + fraction * (full.to.x - full.from.x),
                                      full.from.y + fraction * (full.to.y - full.from.y)};
                    EXPECT_NEAR(gap_between(path->at(1), cross), 0, 0.5);
                    EXPECT_NEAR(gap_between(path->at(0), full.at(0)), 0, 0.5);
                }
            }
        }
    }
    EXPECT_GT(found, 0);
}

} // namespace
} // namespace render
