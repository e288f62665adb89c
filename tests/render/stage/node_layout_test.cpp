#include "render/stage/node_layout.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <string>
#include <tuple>
#include <vector>

#include "render/scene/text_layout.h"
#include "render/stage/stage_scene.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::ms;

struct Size {
    float width;
    float height;
    float font;
};

// Typical stage sizes in windows from 1024×640 up, and some extreme shapes.
constexpr Size kSizes[]{{660, 400, 16},  {660, 401, 13},  {830, 480, 16}, {1040, 620, 16}, {1130, 690, 18},
                        {1664, 950, 16}, {1664, 951, 28}, {700, 800, 16}, {1500, 460, 16}, {2400, 1400, 40}};

Rect circle_box(const StageLayout& layout, std::size_t node) {
    const Point c = layout.nodes[node].center;
    const float r = layout.outer_radius();
    return {c.x - r, c.y - r, 2 * r, 2 * r};
}

class NodeLayoutTest : public testing::TestWithParam<std::tuple<int, Size>> {};

TEST_P(NodeLayoutTest, nothing_overlaps) {
    const auto [nodes, size] = GetParam();
    const StageLayout layout = layout_nodes(nodes, {10, 20, size.width, size.height}, size.font);
    ASSERT_EQ(layout.nodes.size(), static_cast<std::size_t>(nodes));
    std::vector<Rect> boxes;
    for (std::size_t i = 0; i < layout.nodes.size(); ++i) {
        boxes.push_back(circle_box(layout, i));
        if (layout.detail != LabelDetail::None) boxes.push_back(layout.nodes[i].label);
    }
    boxes.push_back(layout.client_column);
    if (layout.log_table.height > 0) boxes.push_back(layout.log_table);
    for (std::size_t i = 0; i < boxes.size(); ++i) {
        for (std::size_t j = 0; j < i; ++j)
            EXPECT_FALSE(overlap(boxes[i], boxes[j])) << i << " and " << j;
        EXPECT_GE(boxes[i].x, 10);
        EXPECT_GE(boxes[i].y, 20);
        EXPECT_LE(boxes[i].right(), 10 + size.width);
        EXPECT_LE(boxes[i].bottom(), 20 + size.height);
    }
}

TEST_P(NodeLayoutTest, text_stays_readable) {
    const auto [nodes, size] = GetParam();
    const StageLayout layout = layout_nodes(nodes, {0, 0, size.width, size.height}, size.font);
    EXPECT_GE(layout.em, 0.69F * size.font);
    EXPECT_TRUE(layout.has_logs_in_labels() || layout.log_table.height > 0);
}

constexpr VisibleParts kOnlyNames{.roles = false,
                                  .values = true,
                                  .terms = false,
                                  .rings = false,
                                  .logs = false,
                                  .clients = false,
                                  .links = false,
                                  .messages = false,
                                  .log_space = false};

TEST_P(NodeLayoutTest, nodes_with_only_names_do_not_overlap_and_are_no_smaller) {
    const auto [nodes, size] = GetParam();
    const Rect area{10, 20, size.width, size.height};
    const StageLayout layout = layout_nodes(nodes, area, size.font, kOnlyNames);
    std::vector<Rect> boxes{layout.client_column};
    for (std::size_t i = 0; i < layout.nodes.size(); ++i) {
        boxes.push_back(circle_box(layout, i));
        if (layout.detail != LabelDetail::None) boxes.push_back(layout.nodes[i].label);
    }
    for (std::size_t i = 0; i < boxes.size(); ++i) {
        for (std::size_t j = 0; j < i; ++j)
            EXPECT_FALSE(overlap(boxes[i], boxes[j])) << i << " and " << j;
        EXPECT_GE(boxes[i].x, 10);
        EXPECT_GE(boxes[i].y, 20);
        EXPECT_LE(boxes[i].right(), 10 + size.width);
        EXPECT_LE(boxes[i].bottom(), 20 + size.height);
    }
    EXPECT_GE(layout.body_radius(), layout_nodes(nodes, area, size.font).body_radius());
}

// A lesson reveals the parts of the stage step by step, which must not move the nodes.
TEST_P(NodeLayoutTest, showing_more_moves_no_node) {
    const auto [nodes, size] = GetParam();
    const Rect area{0, 0, size.width, size.height};
    const StageLayout full = layout_nodes(nodes, area, size.font);
    for (int hidden = 0; hidden < 16; ++hidden) {
        VisibleParts visible;
        visible.rings = (hidden & 1) == 0;
        visible.logs = (hidden & 2) == 0;
        visible.clients = (hidden & 4) == 0;
        visible.links = (hidden & 8) == 0;
        const StageLayout layout = layout_nodes(nodes, area, size.font, visible);
        for (std::size_t i = 0; i < layout.nodes.size(); ++i)
            EXPECT_EQ(layout.nodes[i].center, full.nodes[i].center);
    }
}

// The contents of a label stay inside it, in both languages, so no text or entry of one node overlaps another node.
TEST_P(NodeLayoutTest, contents_stay_inside_their_labels) {
    const auto [nodes, size] = GetParam();
    const Rect area{0, 0, size.width, size.height};
    std::vector<sim::TimedInput> inputs{{ms(5), sim::FireTimer{0}}};
    for (int i = 0; i < 9; ++i) {
        inputs.push_back({ms(100 + i), sim::Request{static_cast<raft::ClientId>(i + 1), 0, {raft::Op::Add, 999'999}}});
    }
    history::Run run(render_tests::config(nodes), inputs);
    const StageLayout layout = layout_nodes(nodes, area, size.font);
    for (const char* language : {"en", "zh"}) {
        View view = render_tests::view(language);
        view.font_size = size.font;
        const Scene scene = stage_scene(run.at(ms(400)), view, area);
        for (const HitArea& hit_area : scene.hits) {
            const auto* entry = std::get_if<EntryTarget>(&hit_area.target);
            if (entry == nullptr) continue;
            const Rect& label = layout.has_logs_in_labels() ? layout.nodes[entry->node].label : layout.log_table;
            EXPECT_GE(hit_area.rect->x, label.x - 1);
            EXPECT_LE(hit_area.rect->right(), label.right() + 1);
        }
        for (const Shape& shape : scene.shapes) {
            const auto* text = std::get_if<Text>(&shape);
            if (text == nullptr || text->align == Align::Center) continue;
            const Rect box = text_box(*text);
            for (const NodeLayout& node_layout : layout.nodes) {
                const bool is_in_label = node_layout.label.contains(
                    {text->align == Align::Left ? text->at.x + 1 : text->at.x - 1, text->at.y - 1});
                if (is_in_label) {
                    EXPECT_GE(box.x, node_layout.label.x - 1) << text->text;
                    EXPECT_LE(box.right(), node_layout.label.right() + 1) << text->text;
                }
            }
        }
    }
}

std::string name_of_case(const testing::TestParamInfo<std::tuple<int, Size>>& info) {
    const Size size = std::get<1>(info.param);
    return std::to_string(std::get<0>(info.param)) + "_nodes_" + std::to_string(static_cast<int>(size.width)) + "x" +
           std::to_string(static_cast<int>(size.height)) + "_font_" + std::to_string(static_cast<int>(size.font));
}

INSTANTIATE_TEST_SUITE_P(Sizes, NodeLayoutTest, testing::Combine(testing::Range(1, 10), testing::ValuesIn(kSizes)),
                         name_of_case);

TEST(NodeLayout, five_nodes_go_clockwise_from_the_upper_left) {
    const StageLayout layout = layout_nodes(5, {0, 0, 1130, 690}, 16);
    const auto at = [&](int node) { return layout.nodes[static_cast<std::size_t>(node)].center; };
    EXPECT_LT(at(0).x, at(1).x); // A left of B, both on top
    EXPECT_NEAR(at(0).y, at(1).y, 0.5);
    EXPECT_GT(at(2).x, at(1).x); // C at the right
    EXPECT_GT(at(3).y, at(2).y); // D lowest
    EXPECT_LT(at(4).x, at(0).x); // E at the left
}

TEST(FewNodes, fill_the_middle_of_the_stage) {
    const Rect area{0, 0, 1600, 760};
    const StageLayout single = layout_nodes(1, area, 18, kOnlyNames);
    EXPECT_GT(2 * single.body_radius(), 0.3F * area.height);
    EXPECT_NEAR(single.nodes[0].center.x, area.center().x, 1);
    EXPECT_GT(single.client_column.x - single.nodes[0].center.x, 2 * single.body_radius())
        << "messages to clients are seen";
    const StageLayout three = layout_nodes(3, area, 18);
    EXPECT_GT(2 * three.outer_radius(), 0.22F * area.height);
}

TEST(FiveNodes, grow_when_no_panel_takes_space) {
    const StageLayout layout = layout_nodes(5, {0, 0, 1600, 880}, 16);
    EXPECT_GE(layout.em, 1.2F * 16);
}

TEST(NodeLayout, nodes_are_centered_without_a_client_column) {
    for (const int nodes : {3, 5, 7, 9}) {
        const Rect area{0, 0, 1280, 500};
        const StageLayout layout =
            layout_nodes(nodes, area, 14, {.logs = false, .clients = false, .client_column = false});
        const auto [left, right] =
            std::ranges::minmax(layout.nodes, {}, [](const NodeLayout& node_layout) { return node_layout.center.x; });
        EXPECT_NEAR((left.center.x + right.center.x) / 2, area.center().x, 8) << nodes;
    }
}

// In a round ring, messages with equal latency move about equally fast. In a regular pentagon a diagonal is 1.62 times
// as long as a side.
TEST(NodeLayout, five_nodes_form_a_round_ring_in_windows_of_every_shape) {
    struct Window {
        Size size;
        bool presenting;
    };
    constexpr Window kWindows[]{{{393, 497, 14}, false}, {{393, 504, 8}, false},   {{412, 600, 14}, false},
                                {{904, 550, 14}, false}, {{1130, 810, 16}, false}, {{1600, 800, 16}, false},
                                {{1280, 572, 16}, true}, {{1024, 500, 13}, false}};
    for (const Window& window : kWindows) {
        const Size& size = window.size;
        const StageLayout layout = layout_nodes(5, {0, 0, size.width, size.height}, size.font, {}, window.presenting);
        float min_distance = size.width;
        float max_distance = 0;
        for (std::size_t i = 0; i < 5; ++i) {
            for (std::size_t j = 0; j < i; ++j) {
                const Point offset = layout.nodes[i].center - layout.nodes[j].center;
                min_distance = std::min(min_distance, std::hypot(offset.x, offset.y));
                max_distance = std::max(max_distance, std::hypot(offset.x, offset.y));
            }
        }
        EXPECT_LT(max_distance, 1.25F * 1.62F * min_distance) << size.width << " wide";
    }
}

// Term and value must be readable from the last row of a lecture hall.
TEST(NodeLayout, five_nodes_fill_a_stage_for_presenting) {
    for (const float height : {500.0F, 572.0F}) {
        const StageLayout layout = layout_nodes(5, {0, 0, 1280, height}, 16, {}, true);
        EXPECT_GE(2 * layout.outer_radius(), 0.27F * height);
        const StageLayout beside_panel = layout_nodes(5, {0, 0, 905, height}, 17, {}, true);
        EXPECT_GE(2 * beside_panel.outer_radius(), 0.2F * height);
    }
}

TEST(NodeLayout, few_nodes_are_large_and_form_a_round_ring_on_a_tall_stage) {
    for (const int nodes : {3, 4, 5}) {
        const StageLayout layout = layout_nodes(nodes, {0, 0, 775, 760}, 14);
        EXPECT_GE(2 * layout.outer_radius(), 110) << nodes;
        const auto length = [&](std::size_t a, std::size_t b) {
            const Point offset = layout.nodes[a].center - layout.nodes[b].center;
            return std::hypot(offset.x, offset.y);
        };
        EXPECT_NEAR(length(0, 1) / length(1, 2), 1, 0.25) << nodes;
    }
}

TEST(NodeLayout, presenting_enlarges_nodes_above_an_open_timeline) {
    const StageLayout ordinary = layout_nodes(5, {0, 0, 904, 400}, 14);
    const StageLayout presenting = layout_nodes(5, {0, 0, 1280, 400}, 17, {}, true);
    EXPECT_GT(presenting.body_radius(), ordinary.body_radius());
    EXPECT_GE(presenting.em, 1.2F * ordinary.em);
}

// The stage of a phone above the card of a lesson, before logs are shown.
TEST(Phone, large_nodes_form_a_round_ring) {
    for (const float height : {310.0F, 360.0F, 430.0F}) {
        for (const auto& [nodes, only_names] : {std::pair{3, false}, {4, false}, {3, true}, {4, true}}) {
            VisibleParts visible;
            visible.logs = visible.log_space = visible.clients = visible.client_column = false;
            visible.roles = visible.rings = !only_names;
            const StageLayout layout = layout_nodes(nodes, {0, 0, 393, height}, 13, visible);
            EXPECT_GE(layout.body_radius(), 44) << nodes << " nodes, " << height;
            const auto distance = [&](std::size_t a, std::size_t b) {
                const Point offset = layout.nodes[a].center - layout.nodes[b].center;
                return std::hypot(offset.x, offset.y);
            };
            EXPECT_NEAR(distance(0, 1) / distance(1, 2), 1, 0.25) << nodes << " nodes, " << height;
        }
    }
}

// Nodes and text do not shrink on a slightly larger or wider stage, because the logs get rows of their own there, too.
TEST(Phone, nodes_and_text_stay_large_on_a_stage_of_any_shape) {
    struct Stage {
        Size size;
        int nodes;
        bool logs;
        float min_diameter; // in pixels
    };
    constexpr Stage kStages[]{{{393, 387, 12.6F}, 4, true, 85},  {{412, 427, 13.3F}, 4, true, 85},
                              {{531, 279, 13.7F}, 5, true, 55},  {{531, 279, 13.7F}, 3, true, 75},
                              {{396, 264, 13.7F}, 3, false, 90}, {{531, 279, 13.7F}, 3, false, 90}};
    for (const Stage& stage : kStages) {
        const VisibleParts visible{.logs = stage.logs, .client_column = false, .log_space = stage.logs};
        const Size& size = stage.size;
        const StageLayout layout = layout_nodes(stage.nodes, {0, 0, size.width, size.height}, size.font, visible);
        EXPECT_GE(2 * layout.outer_radius(), stage.min_diameter) << size.width << " wide, " << stage.nodes << " nodes";
        EXPECT_GE(layout.em, size.font) << size.width << " wide, " << stage.nodes << " nodes";
    }
}

TEST(Phone, node_names_are_not_clipped) {
    sim::Config config = render_tests::config(5);
    config.options.initial_members = raft::NodeSet::first(3);
    history::Run run(config, {});
    for (const float width : {360.0F, 393.0F, 412.0F}) {
        View view = render_tests::view();
        view.font_size = width / 31;
        const Rect area{0, 0, width, 400};
        int non_members = 0;
        for (const Shape& shape : stage_scene(run.at(0), view, area).shapes) {
            const auto* text = std::get_if<Text>(&shape);
            if (text == nullptr) continue;
            EXPECT_GE(text_box(*text).x, 0) << text->text;
            EXPECT_LE(text_box(*text).right(), width) << text->text;
            non_members += text->text == view.catalog->get("role.no_member") ? 1 : 0;
        }
        EXPECT_EQ(non_members, 2);
    }
}

TEST(NodeLayout, labels_are_on_the_outer_side) {
    const StageLayout layout = layout_nodes(6, {0, 0, 1130, 690}, 16);
    for (const NodeLayout& node_layout : layout.nodes) {
        const bool left = node_layout.center.x < 480;
        EXPECT_EQ(node_layout.side, left ? Side::Left : Side::Right);
    }
}

} // namespace
} // namespace render
