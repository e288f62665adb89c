// Tests the positions of clients: each keeps its place, whichever node it asks and while other clients appear.
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <string>

#include "render/scene/text_layout.h"
#include "render/stage/client_picture.h"
#include "render/stage/stage_scene.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::kArea;
using render_tests::ms;

// Returns a world in which clients 1, 2, … have sent requests to these nodes.
sim::World world_with_requests(const std::vector<raft::NodeId>& targets) {
    std::vector<sim::TimedInput> inputs;
    for (std::size_t i = 0; i < targets.size(); ++i) {
        const auto client = static_cast<raft::ClientId>(i + 1);
        inputs.push_back({ms(200), sim::Request{client, targets[i], {raft::Op::Set, 1}}});
    }
    history::Run run = render_tests::with_leader_c(inputs);
    return run.at(ms(200));
}

std::map<raft::ClientId, float> client_y(const sim::World& world, const StageLayout& layout) {
    std::map<raft::ClientId, float> found;
    for (const ClientPosition& position : place_clients(world, layout, render_tests::view()))
        found[position.client] = position.center.y;
    return found;
}

TEST(ClientPositions, client_does_not_move_when_a_later_client_appears) {
    const StageLayout layout = layout_nodes(5, kArea, 16);
    for (raft::NodeId target = 0; target < 5; ++target) {
        const float alone = client_y(world_with_requests({target}), layout).at(1);
        for (raft::NodeId other = 0; other < 5; ++other) {
            EXPECT_FLOAT_EQ(client_y(world_with_requests({target, other}), layout).at(1), alone)
                << int{target} << ' ' << int{other};
        }
    }
}

TEST(ClientPositions, client_does_not_move_when_it_asks_another_node) {
    const StageLayout layout = layout_nodes(5, kArea, 16);
    for (raft::NodeId target = 1; target < 5; ++target)
        EXPECT_EQ(client_y(world_with_requests({target, 0}), layout), client_y(world_with_requests({0, 0}), layout));
}

TEST(ClientPositions, clients_are_inside_the_column_and_do_not_overlap) {
    const StageLayout layout = layout_nodes(5, kArea, 16);
    for (raft::NodeId first = 0; first < 5; ++first) {
        const auto found =
            place_clients(world_with_requests({first, 2, 2, first, 4, 3, 0}), layout, render_tests::view());
        for (std::size_t i = 0; i < found.size(); ++i) {
            const Rect box = client_box(layout, found[i].center);
            EXPECT_GE(box.y, layout.client_column.y - 1);
            EXPECT_LE(box.bottom(), layout.client_column.bottom() + 1);
            for (std::size_t j = 0; j < i; ++j)
                EXPECT_GE(std::abs(found[i].center.y - found[j].center.y), box.height);
        }
    }
}

TEST(ClientPositions, halo_does_not_touch_the_text_below) {
    View view = render_tests::view();
    view.highlighted = {Target(ClientTarget{1})};
    view.selected = ClientTarget{1};
    const sim::World world = world_with_requests({2});
    const Scene scene = stage_scene(world, view, kArea);
    ASSERT_EQ(scene.halos.size(), 1U);
    const StageLayout layout = layout_nodes(5, kArea, 16);
    const Rect text_rect = client_text_rect(layout, place_clients(world, layout, render_tests::view()).front().center);
    int count = 0;
    for (const Shape& shape : scene.shapes) {
        const auto* text = std::get_if<Text>(&shape);
        if (text == nullptr || !text_rect.contains(text->at)) continue;
        ++count;
        EXPECT_GE(text->at.y - kCapHeight * text->size, scene.halos.front().bottom() + 2) << text->text;
    }
    EXPECT_EQ(count, 2);
}

TEST(ClientPicture, says_when_a_write_without_retries_is_in_no_log_any_more) {
    history::Run run = render_tests::with_leader_c({{ms(200), sim::Isolate{2}},
                                                    {ms(201), sim::Request{1, 2, {raft::Op::Set, 5}, false}},
                                                    {ms(1500), sim::Request{2, std::nullopt, {raft::Op::Set, 6}}},
                                                    {ms(4000), sim::Heal{}}});
    const View view = render_tests::view();
    const auto says = [&](sim::Time at, std::string_view key) {
        return std::ranges::any_of(stage_scene(run.at(at), view, kArea).shapes, [&](const Shape& shape) {
            const auto* text = std::get_if<Text>(&shape);
            return text != nullptr && text->text == view.catalog->get(key);
        });
    };
    EXPECT_FALSE(says(ms(3999), "stage.in_no_log"));
    EXPECT_TRUE(says(ms(5000), "stage.in_no_log"));
}

TEST(ClientPicture, all_text_is_readable_on_a_phone) {
    sim::World world = world_with_requests({2, 2});
    world.clients.front().state = sim::Client::State::Unknown;
    for (const char* language : {"en", "zh"}) {
        View view = render_tests::view(language);
        view.font_size = 12.6F;
        for (const Rect& area : {Rect{0, 0, 393, 381}, Rect{0, 0, 393, 209}, Rect{0, 0, 531, 279}}) {
            const StageLayout layout = layout_nodes(5, area, view.font_size);
            std::string all_text;
            for (const Shape& shape : stage_scene(world, view, area).shapes) {
                const auto* text = std::get_if<Text>(&shape);
                if (text == nullptr || !grown(layout.client_column, 9).contains(text->at)) continue;
                EXPECT_GE(text->size, 0.85F * layout.em) << text->text << ", " << area.height;
                all_text += text->text + ' ';
            }
            EXPECT_NE(all_text.find(view.catalog->get("stage.unknown")), std::string::npos) << all_text;
        }
    }
}

TEST(Client, fades_some_time_after_it_has_finished) {
    history::Run run = render_tests::with_leader_c({{ms(200), sim::Request{1, 2, {raft::Op::Set, 1}}}});
    const sim::Time ended = sim::find_client(run.at(ms(600)), 1)->ended;
    View view = render_tests::view();
    const auto has_full_color = [&](sim::Time at) {
        const Scene scene = stage_scene(run.at(at), view, kArea);
        return std::ranges::any_of(scene.shapes, [&](const Shape& shape) {
            const auto* circle = std::get_if<Circle>(&shape);
            return circle != nullptr && circle->stroke.color == view.theme->client;
        });
    };
    EXPECT_TRUE(has_full_color(ms(201)));
    EXPECT_TRUE(has_full_color(ended));
    EXPECT_FALSE(has_full_color(ms(600)));
    view.selected = ClientTarget{1};
    EXPECT_TRUE(has_full_color(ms(600)));
}

TEST(Client, leaves_a_projector_once_it_has_faded) {
    history::Run run = render_tests::with_leader_c({{ms(200), sim::Request{1, 2, {raft::Op::Set, 1}}}});
    View view = render_tests::view();
    const auto is_drawn = [&](sim::Time at) {
        return std::ranges::count(stage_scene(run.at(at), view, kArea).hits, Target(ClientTarget{1}),
                                  &HitArea::target) > 0;
    };
    EXPECT_TRUE(is_drawn(ms(600)));
    view.presenting = true;
    EXPECT_TRUE(is_drawn(sim::find_client(run.at(ms(600)), 1)->ended));
    EXPECT_FALSE(is_drawn(ms(600)));
}

} // namespace
} // namespace render
