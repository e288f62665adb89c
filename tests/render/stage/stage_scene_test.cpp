#include "render/stage/stage_scene.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <string_view>

#include "render/scene/scene.h"
#include "render/scene/view.h"
#include "render/stage/node_layout.h"
#include "tests/render/scene_contents.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::has_text;
using render_tests::kArea;
using render_tests::ms;

// The circle around a node, i.e. the one with the radius of its body that has an outline.
const Circle* border_of(const Scene& scene, raft::NodeId node, int nodes = 5) {
    const StageLayout layout = layout_nodes(nodes, kArea, 16);
    for (const Shape& shape : scene.shapes) {
        const auto* circle = std::get_if<Circle>(&shape);
        if (circle != nullptr && circle->center == layout.nodes[node].center &&
            circle->radius == layout.body_radius() && circle->stroke.width > 0) {
            return circle;
        }
    }
    return nullptr;
}

std::size_t count_stars(const Scene& scene) {
    return static_cast<std::size_t>(std::count_if(scene.shapes.begin(), scene.shapes.end(), [](const Shape& shape) {
        const auto* polygon = std::get_if<Polygon>(&shape);
        return polygon != nullptr && polygon->points.size() == 10;
    }));
}

Scene stage_at(history::Run& run, sim::Time at, const View& view = render_tests::view()) {
    return stage_scene(run.at(at), view, kArea);
}

TEST(Stage, same_time_gives_same_scene) {
    history::Run run = render_tests::partitioned();
    const Scene first_scene = stage_at(run, ms(512));
    stage_at(run, ms(900));
    EXPECT_TRUE(stage_at(run, ms(512)) == first_scene);
}

TEST(Stage, roles_differ_in_colour_and_shape) {
    history::Run run = render_tests::with_leader_c();
    const Theme& theme = light_theme();

    const Scene election = stage_at(run, ms(102));
    const Circle* candidate = border_of(election, 2);
    ASSERT_NE(candidate, nullptr);
    EXPECT_EQ(candidate->stroke.color, theme.candidate);
    EXPECT_GT(candidate->stroke.dash, 0);
    EXPECT_EQ(count_stars(election), 0U);

    const Scene with_leader = stage_at(run, ms(200));
    const Circle* leader = border_of(with_leader, 2);
    const Circle* follower = border_of(with_leader, 0);
    ASSERT_NE(leader, nullptr);
    ASSERT_NE(follower, nullptr);
    EXPECT_EQ(leader->stroke.color, theme.leader);
    EXPECT_EQ(follower->stroke.color, theme.follower);
    EXPECT_EQ(leader->stroke.dash, 0);
    EXPECT_GT(leader->stroke.width, follower->stroke.width);
    EXPECT_EQ(count_stars(with_leader), 1U);
    EXPECT_TRUE(has_text(with_leader, "Leader"));
}

TEST(Stage, stopped_node_is_grey_and_hatched_and_shows_its_disk) {
    history::Run run =
        render_tests::with_leader_c({{ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}}, {ms(400), sim::Kill{2}}});
    const Scene scene = stage_at(run, ms(410));
    const Circle* border = border_of(scene, 2);
    ASSERT_NE(border, nullptr);
    EXPECT_EQ(border->stroke.color, light_theme().stopped);
    EXPECT_TRUE(std::any_of(scene.shapes.begin(), scene.shapes.end(), [](const Shape& shape) {
        const auto* circle = std::get_if<Circle>(&shape);
        return circle != nullptr && circle->hatched;
    }));
    EXPECT_TRUE(has_text(scene, "Down"));
    // Its log is still there, but what was committed is not known any more.
    const auto entry = std::find_if(scene.hits.begin(), scene.hits.end(), [](const HitArea& area) {
        return area.target == Target(EntryTarget{2, 1});
    });
    EXPECT_NE(entry, scene.hits.end());
}

TEST(Stage, paused_node_is_labeled) {
    history::Run run = render_tests::with_leader_c({{ms(200), sim::Pause{0}}});
    EXPECT_TRUE(has_text(stage_at(run, ms(201)), "paused"));
    EXPECT_FALSE(has_text(stage_at(run, ms(199)), "paused"));
}

TEST(Stage, new_role_appears_at_the_instant_of_the_change) {
    history::Run run = render_tests::with_leader_c();
    sim::Time change = ms(101);
    while (run.at(change).servers[2].node.role != raft::Role::Leader)
        ++change;
    EXPECT_EQ(border_of(stage_at(run, change), 2)->stroke.color, light_theme().leader);
    EXPECT_EQ(border_of(stage_at(run, change - 1), 2)->stroke.color, light_theme().candidate);
}

TEST(Stage, role_change_pulses_unless_motion_is_reduced) {
    history::Run run = render_tests::with_leader_c();
    View view = render_tests::view();
    view.speed = 0.05;
    const std::size_t count_with_motion = stage_at(run, ms(101), view).shapes.size();
    view.reduced_motion = true;
    EXPECT_EQ(stage_at(run, ms(101), view).shapes.size() + 24, count_with_motion);
}

TEST(Motion, effect_lasts_the_same_real_time_at_every_speed) {
    View view;
    view.speed = 1;
    EXPECT_LT(effect_progress(view, ms(1390), ms(1000)), 1);
    EXPECT_EQ(effect_progress(view, ms(1400), ms(1000)), 1);
    view.speed = 0.05;
    EXPECT_LT(effect_progress(view, ms(1019), ms(1000)), 1);
    EXPECT_EQ(effect_progress(view, ms(1020), ms(1000)), 1);
    EXPECT_EQ(effect_progress(view, ms(5), 0), 1) << "the initial state is not a change";
}

TEST(Stage, ring_is_measured_against_the_largest_timeout) {
    history::Run run = render_tests::with_leader_c();
    const sim::World& world = run.at(ms(50));
    const Scene scene = stage_scene(world, render_tests::view(), kArea);
    std::size_t node = 0;
    for (const Shape& shape : scene.shapes) {
        const auto* arc = std::get_if<Arc>(&shape);
        if (arc == nullptr) continue;
        const sim::Time remaining = world.servers[node].timer_due - world.now;
        EXPECT_NEAR(arc->to, static_cast<double>(remaining) / (300.0 * sim::kMillisecond), 1e-4);
        ++node;
    }
    EXPECT_EQ(node, 5U);
}

TEST(Stage, in_manual_mode_shows_no_milliseconds) {
    history::Run run(render_tests::config(3, sim::TimeMode::Manual), {{ms(1), sim::FireTimer{0}}});
    View view = render_tests::view();
    view.highlighted = {PartTarget{1, NodePart::Timer}};
    const Scene scene = stage_scene(run.at(ms(2)), view, kArea);
    EXPECT_FALSE(std::ranges::any_of(scene.shapes, [](const Shape& shape) {
        const auto* text = std::get_if<Text>(&shape);
        return text != nullptr && text->text.ends_with(" ms");
    }));
    EXPECT_TRUE(has_text(scene, "waiting for timeout"));
}

TEST(Stage, nodes_links_messages_clients_and_entries_have_hit_areas) {
    history::Run run = render_tests::with_leader_c({{ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}}});
    const sim::World& world = run.at(ms(205));
    const Scene scene = stage_scene(world, render_tests::view(), kArea);
    const StageLayout layout = layout_nodes(5, kArea, 16);
    EXPECT_EQ(hit_test(scene, layout.nodes[3].center), Target(NodeTarget{3}));
    const Point middle = (layout.nodes[0].center + layout.nodes[1].center) * 0.5F;
    EXPECT_EQ(hit_test(scene, middle), Target(LinkTarget{0, 1}));
    std::size_t messages = 0;
    bool has_client = false;
    bool has_entry = false;
    for (const HitArea& area : scene.hits) {
        messages += std::holds_alternative<MessageTarget>(area.target) ? 1U : 0U;
        has_client = has_client || area.target == Target(ClientTarget{1});
        has_entry = has_entry || area.target == Target(EntryTarget{2, 1});
    }
    EXPECT_EQ(messages, world.network.in_flight_count());
    EXPECT_TRUE(has_client);
    EXPECT_TRUE(has_entry);
}

TEST(Stage, selection_is_visible) {
    history::Run run = render_tests::with_leader_c();
    View view = render_tests::view();
    const std::size_t count_without_selection = stage_at(run, ms(200), view).shapes.size();
    view.selected = NodeTarget{1};
    EXPECT_GT(stage_at(run, ms(200), view).shapes.size(), count_without_selection);
}

TEST(Stage, partition_is_labeled_once_it_begins) {
    history::Run run = render_tests::partitioned();
    EXPECT_TRUE(has_text(stage_at(run, ms(310)), "Partition"));
    EXPECT_FALSE(has_text(stage_at(run, ms(299)), "Partition"));
}

TEST(Stage, link_open_in_one_direction_is_not_a_partition) {
    history::Run run =
        render_tests::with_leader_c({{ms(200), sim::Isolate{0}}, {ms(201), sim::RestoreLink{0, 3, false}}});
    EXPECT_TRUE(has_text(stage_at(run, ms(200)), "Partition"));
    EXPECT_FALSE(has_text(stage_at(run, ms(202)), "Partition"));
}

TEST(Stage, uncommitted_entries_are_dashed) {
    history::Run run = render_tests::with_leader_c({{ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}}});
    const auto dashed_entries = [&](sim::Time at) {
        const Scene scene = stage_at(run, at);
        return std::count_if(scene.shapes.begin(), scene.shapes.end(), [](const Shape& shape) {
            const auto* box = std::get_if<Box>(&shape);
            return box != nullptr && box->stroke.dash > 0;
        });
    };
    sim::Time stored_at = ms(150);
    while (run.at(stored_at).servers[2].node.log.last_index() == 0)
        stored_at += 100;
    EXPECT_EQ(dashed_entries(stored_at), 1);
    EXPECT_EQ(dashed_entries(ms(400)), 0);
}

TEST(Stage, long_log_shows_its_newest_entries_and_how_many_came_before) {
    std::vector<sim::TimedInput> inputs;
    for (int i = 0; i < 20; ++i) {
        inputs.push_back({ms(150 + i), sim::Request{static_cast<raft::ClientId>(i + 1), 2, {raft::Op::Set, i}}});
    }
    history::Run run = render_tests::with_leader_c(inputs);
    const Scene scene = stage_at(run, ms(600));
    raft::Index first = 99;
    raft::Index last = 0;
    for (const HitArea& area : scene.hits) {
        const auto* entry = std::get_if<EntryTarget>(&area.target);
        if (entry == nullptr || entry->node != 2) continue;
        first = std::min(first, entry->index);
        last = std::max(last, entry->index);
    }
    EXPECT_EQ(last, 20U);
    EXPECT_GT(first, 2U);
    EXPECT_TRUE(has_text(scene, "…+" + std::to_string(first - 1)));
}

TEST(Stage, many_clients_are_counted) {
    std::vector<sim::TimedInput> inputs;
    for (int i = 0; i < 30; ++i) {
        inputs.push_back({ms(150), sim::Request{static_cast<raft::ClientId>(i + 1), 2, {raft::Op::Get, 0}}});
    }
    history::Run run = render_tests::with_leader_c(inputs);
    const Scene scene = stage_at(run, ms(160));
    const auto visible_clients = std::count_if(scene.hits.begin(), scene.hits.end(), [](const HitArea& area) {
        return std::holds_alternative<ClientTarget>(area.target);
    });
    EXPECT_TRUE(has_text(scene, "+" + std::to_string(30 - visible_clients)));
}

} // namespace
} // namespace render
