#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <vector>

#include "render/scene/draw.h"
#include "render/scene/text_layout.h"
#include "render/stage/message_positions.h"
#include "render/stage/stage_scene.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::kArea;
using render_tests::ms;

sim::World two_nodes() {
    return sim::make_world(render_tests::config(2));
}

raft::Message vote_request() {
    return {.from = 0, .to = 1, .term = 1, .body = raft::RequestVote{}};
}

MessagePosition position_at(sim::World& world, sim::Time now) {
    world.now = now;
    const StageLayout layout = layout_nodes(world.node_count(), kArea, 16);
    return place_messages(world, layout, {}, {kArea, {}, {}}).at(0);
}

TEST(Message, travels_its_path_between_send_time_and_due_time) {
    sim::World world = two_nodes();
    world.network.send(vote_request(), ms(10), ms(20), /*lost=*/false, /*duplicate=*/false);
    const StageLayout layout = layout_nodes(2, kArea, 16);
    const Point start = layout.nodes[0].center;
    const Point end = layout.nodes[1].center;

    EXPECT_NEAR(position_at(world, ms(10)).at.x, start.x + layout.outer_radius(), 0.5);
    EXPECT_NEAR(position_at(world, ms(15)).at.x, (start.x + end.x) / 2, 0.5);
    EXPECT_NEAR(position_at(world, ms(20)).at.x, end.x - layout.outer_radius(), 0.5);
}

TEST(Message, lost_message_ends_halfway) {
    sim::World world = two_nodes();
    world.network.send(vote_request(), ms(10), ms(20), /*lost=*/true, /*duplicate=*/false);
    const StageLayout layout = layout_nodes(2, kArea, 16);
    EXPECT_NEAR(position_at(world, ms(20)).at.x, (layout.nodes[0].center.x + layout.nodes[1].center.x) / 2, 0.5);
}

// The user sees where a message was dropped. Cutting a link drops the messages on it.
TEST(Message, lost_in_flight_leaves_a_cross_until_it_would_have_arrived) {
    for (const bool is_dropped : {false, true}) {
        sim::World world = two_nodes();
        world.network.send(vote_request(), 0, ms(20), /*lost=*/false, /*duplicate=*/false);
        world.now = ms(5);
        const Point before = position_at(world, ms(5)).at;
        sim::apply(world,
                   is_dropped ? sim::Input(sim::Drop{1U}) : sim::Input(sim::Cut{.from = 0, .to = 1, .both = true}));
        EXPECT_EQ(world.network.in_flight_count(), 0U);
        const MessagePosition position = position_at(world, ms(19));
        EXPECT_TRUE(position.just_lost);
        EXPECT_LT(distance(position.at, before), 0.5F);
        world.now = ms(21);
        EXPECT_TRUE(place_messages(world, layout_nodes(2, kArea, 16), {}, {kArea, {}, {}}).empty());
    }
}

std::vector<MessagePosition> positions_in(const sim::World& world) {
    return place_messages(world, layout_nodes(world.node_count(), kArea, 16), {}, {kArea, {}, {}});
}

TEST(Message, does_not_move_when_manual_mode_begins) {
    int checked = 0;
    for (int step = 0; step < 20; ++step) {
        sim::World world = sim::make_world(render_tests::config(5));
        sim::apply(world, sim::FireTimer{2});
        sim::advance(world, ms(4) + step * 900);
        const auto before = positions_in(world);
        sim::apply(world, sim::SetTimeMode{sim::TimeMode::Manual});
        sim::advance(world, world.now + sim::kSecond);
        const auto after = positions_in(world);
        ASSERT_EQ(after.size(), before.size());
        for (std::size_t i = 0; i < before.size(); ++i) {
            const float em = 16;
            const float from_end = std::min(before[i].progress, 1 - before[i].progress);
            if (from_end < 0.25F) continue; // messages near a node are moved away from it
            EXPECT_LT(distance(before[i].at, after[i].at), 0.1F * em);
            ++checked;
        }
    }
    EXPECT_GT(checked, 20);
}

TEST(Message, in_manual_mode_does_not_cover_another_one) {
    for (const int frozen_count : {0, 3}) {
        sim::World world = two_nodes();
        for (int i = 0; i < frozen_count; ++i) {
            world.network.send(vote_request(), 0, ms(20), /*lost=*/false, /*duplicate=*/false);
        }
        world.now = ms(9);
        sim::apply(world, sim::SetTimeMode{sim::TimeMode::Manual});
        for (int i = 0; i < 4; ++i)
            world.network.send(vote_request(), world.now, sim::kNever, /*lost=*/false, /*duplicate=*/false);
        auto positions = positions_in(world);
        std::ranges::sort(positions, {}, [](const MessagePosition& position) { return position.at.x; });
        for (std::size_t i = 1; i < positions.size(); ++i)
            EXPECT_GE(positions[i].at.x - positions[i - 1].at.x, 16) << "further apart than a message is wide";
        const StageLayout layout = layout_nodes(2, kArea, 16);
        EXPECT_GT(positions.front().at.x, layout.nodes[0].center.x + layout.outer_radius());
        EXPECT_LT(positions.back().at.x, layout.nodes[1].center.x - layout.outer_radius());
    }
}

// A lost message travels to the partition line that existed when it was sent, even if the partition changes meanwhile.
TEST(Message, position_of_lost_message_depends_on_the_partition_at_send_time) {
    sim::Partition partition;
    partition.group = {0, 0, 1, 1, 1};
    // Returns where A's lost requests to C, D and E are shown. They are sent after `fault` and before `change`.
    const auto positions_after = [](const sim::Input& fault, const std::optional<sim::Input>& change) {
        sim::World world = sim::make_world(render_tests::config(5));
        sim::advance(world, ms(100));
        sim::apply(world, fault);
        sim::apply(world, sim::FireTimer{0});
        sim::advance(world, ms(103));
        if (change) sim::apply(world, *change);
        const Scene scene = stage_scene(world, render_tests::view(), kArea);
        std::map<raft::NodeId, Point> positions;
        for (const sim::InFlight* in_flight : world.network.in_flight()) {
            const auto hit = std::ranges::find(scene.hits, Target{MessageTarget{in_flight->id}}, &HitArea::target);
            if (in_flight->lost && in_flight->message.to >= 2 && hit != scene.hits.end())
                positions[in_flight->message.to] = hit->a;
        }
        EXPECT_EQ(positions.size(), 3U);
        return positions;
    };
    const sim::Loss loss{100, {}, {}};
    const auto toward_the_line = positions_after(partition, std::nullopt);
    const auto toward_the_middle = positions_after(loss, std::nullopt);
    ASSERT_NE(toward_the_line, toward_the_middle);
    EXPECT_EQ(positions_after(partition, sim::Heal{}), toward_the_line);
    EXPECT_EQ(positions_after(loss, partition), toward_the_middle);
}

// The colour is that of the sender's role at the time of sending, even if the sender has become leader since.
TEST(Message, has_the_color_of_the_role_that_sent_it) {
    sim::World world = two_nodes();
    sim::InFlight& sent =
        world.network.send({.from = 0, .to = 1, .term = 1, .body = raft::RequestVoteReply{.vote_granted = true}},
                           ms(10), ms(20), /*lost=*/false, /*duplicate=*/false);
    sent.sender_role = raft::Role::Follower;
    world.servers[0].node.role = raft::Role::Leader;
    world.now = ms(15);
    const Scene scene = stage_scene(world, render_tests::view(), kArea);
    const Color follower = light_theme().follower;
    const Point at = position_at(world, ms(15)).at;
    EXPECT_TRUE(std::ranges::any_of(scene.shapes, [&](const Shape& shape) {
        const auto* circle = std::get_if<Circle>(&shape);
        return circle != nullptr && distance(circle->center, at) < 1 && circle->stroke.color == follower;
    }));
}

TEST(Message, lost_message_ends_in_a_cross) {
    sim::World world = two_nodes();
    world.network.send(vote_request(), ms(10), ms(20), /*lost=*/true, /*duplicate=*/false);
    const auto count_cross_strokes = [&](sim::Time now) {
        world.now = now;
        const Scene scene = stage_scene(world, render_tests::view(), kArea);
        return std::count_if(scene.shapes.begin(), scene.shapes.end(), [](const Shape& shape) {
            const auto* line = std::get_if<Line>(&shape);
            const Color trouble = light_theme().trouble;
            return line != nullptr && line->stroke.color.r == trouble.r && line->stroke.color.g == trouble.g;
        });
    };
    EXPECT_EQ(count_cross_strokes(ms(11)), 0);
    EXPECT_EQ(count_cross_strokes(ms(20)), 2);
}

TEST(Message, sent_into_a_cut_looks_lost_at_once_when_the_link_is_restored) {
    sim::World world = two_nodes();
    sim::apply(world, sim::Cut{0, 1});
    sim::apply(world, sim::FireTimer{0});
    const auto says_lost = [&] {
        return std::ranges::any_of(stage_scene(world, render_tests::view(), kArea).shapes, [](const Shape& shape) {
            const auto* text = std::get_if<Text>(&shape);
            return text != nullptr && text->text.starts_with("lost");
        });
    };
    sim::advance(world, ms(2));
    EXPECT_FALSE(says_lost()) << "the cut explains it";
    sim::apply(world, sim::Heal{});
    EXPECT_TRUE(says_lost());
}

TEST(Message, passes_the_label_of_its_links_delay_without_covering_it) {
    sim::World world = sim::make_world(render_tests::config(5));
    for (const raft::NodeId to : {1, 3})
        sim::apply(world, sim::Latency{sim::Range{ms(60), ms(60)}, 0, to, /*both=*/true});
    sim::apply(world, sim::FireTimer{0});
    for (; world.now < ms(120); sim::advance(world, world.now + ms(2))) {
        const Scene scene = stage_scene(world, render_tests::view(), kArea);
        int labels = 0;
        for (const Shape& shape : scene.shapes) {
            const auto* text = std::get_if<Text>(&shape);
            if (text == nullptr || text->text != "60 ms") continue;
            ++labels;
            for (const sim::InFlight* sent : world.network.in_flight()) {
                const auto hit = std::ranges::find(scene.hits, Target(MessageTarget{sent->id}), &HitArea::target);
                const bool is_on_slow_link = sent->due - sent->sent == ms(60);
                EXPECT_FALSE(is_on_slow_link && overlap(text_box(*text), rect_around(hit->a, 16, 16))) << world.now;
            }
        }
        EXPECT_EQ(labels, 2);
    }
}

const HitArea& area_of_message(const Scene& scene, sim::MessageId id) {
    return *std::ranges::find(scene.hits, Target(MessageTarget{id}), &HitArea::target);
}

TEST(Message, messages_in_opposite_directions_do_not_overlap) {
    sim::World world = two_nodes();
    world.network.send(vote_request(), ms(10), ms(20), /*lost=*/false, /*duplicate=*/false);
    world.network.send({.from = 1, .to = 0, .term = 1, .body = raft::RequestVoteReply{}}, ms(10), ms(20),
                       /*lost=*/false, /*duplicate=*/false);
    const float padding = 0.2F * layout_nodes(2, kArea, 16).em; // of a hit area
    for (world.now = ms(10); world.now < ms(20); world.now += 100) {
        const Scene scene = stage_scene(world, render_tests::view(), kArea);
        const HitArea& request = area_of_message(scene, 1);
        const HitArea& reply = area_of_message(scene, 2);
        EXPECT_GT(distance(request.a, reply.a), request.radius + reply.radius - 2 * padding) << world.now;
    }
}

TEST(Message, has_an_arrowhead_towards_its_receiver) {
    history::Run run = render_tests::with_leader_c({{ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}}});
    const StageLayout layout = layout_nodes(5, kArea, 16);
    for (sim::Time at = ms(100); at < ms(220); at += ms(4)) {
        const sim::World& world = run.at(at);
        const Scene scene = stage_scene(world, render_tests::view(), kArea);
        for (const sim::InFlight* in_flight : world.network.in_flight()) {
            const raft::Message& message = in_flight->message;
            if (is_client_message(message)) continue;
            const Point center = area_of_message(scene, in_flight->id).a;
            const Point ahead = direction(layout.nodes[message.from].center, layout.nodes[message.to].center);
            const auto is_its_arrowhead = [&](const Shape& shape) {
                const auto* polygon = std::get_if<Polygon>(&shape);
                return polygon != nullptr && distance(center, polygon->points[0]) < 4 * layout.em &&
                       dot(direction(center, polygon->points[0]), ahead) > 0.99F;
            };
            EXPECT_TRUE(std::ranges::any_of(scene.shapes, is_its_arrowhead)) << at;
        }
    }
}

TEST(Message, paused_answer_to_a_client_rests_beside_the_node_that_gave_it) {
    const StageLayout layout = layout_nodes(5, kArea, 16);
    for (raft::NodeId node = 0; node < 5; ++node) {
        sim::World world = sim::make_world(render_tests::config(5));
        sim::apply(world, sim::Request{1, node, {raft::Op::Set, 5}});
        sim::advance(world, sim::next_due(world));
        View view = render_tests::view();
        view.motion = Motion{.pause = Pause::settled_at(world.now)};
        const Scene scene = stage_scene(world, view, kArea);
        EXPECT_LT(distance(area_of_message(scene, 2).a, layout.nodes[node].center),
                  layout.outer_radius() + 3 * layout.em);
    }
}

TEST(Message, in_manual_mode_waits_near_its_sender) {
    sim::World world = two_nodes();
    for (int i = 0; i < 4; ++i)
        world.network.send(vote_request(), ms(1), sim::kNever, /*lost=*/false, /*duplicate=*/false);
    const StageLayout layout = layout_nodes(2, kArea, 16);
    world.now = ms(5);
    const std::vector<MessagePosition> before = place_messages(world, layout, {}, {kArea, {}, {}});
    world.now = ms(500);
    const std::vector<MessagePosition> after = place_messages(world, layout, {}, {kArea, {}, {}});
    for (std::size_t i = 0; i < before.size(); ++i) {
        EXPECT_EQ(before[i].at, after[i].at);
        EXPECT_TRUE(before[i].is_waiting);
        if (i > 0) {
            EXPECT_GT(before[i].at.x, before[i - 1].at.x);
        }
    }
    const float middle = (layout.nodes[0].center.x + layout.nodes[1].center.x) / 2;
    EXPECT_LT(before[0].at.x, middle);
    EXPECT_LT(before[3].at.x, layout.nodes[1].center.x - layout.outer_radius());
}

TEST(Message, requests_are_filled_and_replies_are_hollow) {
    sim::World world = two_nodes();
    world.network.send(vote_request(), ms(10), ms(20), /*lost=*/false, /*duplicate=*/false).sender_role =
        raft::Role::Candidate;
    world.network.send({.from = 1, .to = 0, .term = 1, .body = raft::RequestVoteReply{true}}, ms(10), ms(20),
                       /*lost=*/false, /*duplicate=*/false);
    world.now = ms(13);
    const Scene scene = stage_scene(world, render_tests::view(), kArea);
    const StageLayout layout = layout_nodes(2, kArea, 16);
    const std::vector<MessagePosition> placed = place_messages(world, layout, {}, {kArea, {}, {}});
    const auto top_circle_at = [&](Point at) -> const Circle* {
        for (auto shape = scene.shapes.rbegin(); shape != scene.shapes.rend(); ++shape) {
            const auto* circle = std::get_if<Circle>(&*shape);
            if (circle != nullptr && circle->center == at) return circle;
        }
        return nullptr;
    };
    ASSERT_NE(top_circle_at(placed[0].at), nullptr);
    EXPECT_EQ(top_circle_at(placed[0].at)->fill, light_theme().candidate);
    ASSERT_NE(top_circle_at(placed[1].at), nullptr);
    EXPECT_EQ(top_circle_at(placed[1].at)->fill, light_theme().surface);
    EXPECT_EQ(top_circle_at(placed[1].at)->stroke.color, light_theme().follower);
}

std::ptrdiff_t count_texts_with(const Scene& scene, std::string_view words) {
    return std::ranges::count_if(scene.shapes, [&](const Shape& shape) {
        const auto* text = std::get_if<Text>(&shape);
        return text != nullptr && text->text.find(words) != std::string::npos;
    });
}

TEST(Message, counts_the_entries_that_it_does_not_show) {
    history::Run run = render_tests::with_logs({{1, 1, 1, 1, 1, 1}, {}});
    sim::World world = run.at(0);
    sim::apply(world, sim::FireTimer{0});
    const auto carries_all = [](const sim::InFlight* in_flight) {
        const auto* request = std::get_if<raft::AppendEntries>(&in_flight->message.body);
        return request != nullptr && request->entries.size() == 6;
    };
    while (world.now < ms(900) && std::ranges::none_of(world.network.in_flight(), carries_all))
        sim::advance(world, world.now + ms(1));
    sim::advance(world, world.now + ms(4));
    EXPECT_EQ(count_texts_with(stage_scene(world, render_tests::view(), kArea), "+4"), 1);
}

TEST(Message, broadcast_has_one_label_and_a_heartbeat_none) {
    history::Run run = render_tests::with_leader_c();
    const View view = render_tests::view();
    ASSERT_EQ(std::ranges::distance(run.at(ms(105)).network.in_flight()), 4);
    EXPECT_EQ(count_texts_with(stage_scene(run.at(ms(105)), view, kArea), "RequestVote"), 1);
    for (sim::Time at = ms(200); at < ms(300); at += ms(3))
        EXPECT_EQ(count_texts_with(stage_scene(run.at(at), view, kArea), "heartbeat"), 0);
}

TEST(Message, keeps_its_color_while_the_rest_is_dimmed) {
    history::Run run = render_tests::with_leader_c();
    View view = render_tests::view();
    view.dim_rest = true;
    view.highlighted = {Target(NodeTarget{0})};
    const Scene scene = stage_scene(run.at(ms(105)), view, kArea);
    const auto is_vote_request = [&](const Shape& shape) {
        const auto* dot = std::get_if<Circle>(&shape);
        return dot != nullptr && dot->fill == view.theme->candidate && dot->stroke.width == 0;
    };
    EXPECT_EQ(std::ranges::count_if(scene.shapes, is_vote_request), 4);
}

// Throughout a busy run, message labels never overlap a node, a node's label or each other.
TEST(Message, labels_overlap_nothing) {
    history::Run run = render_tests::with_leader_c({{ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}},
                                                    {ms(300), sim::FireTimer{0}},
                                                    {ms(303), sim::FireTimer{4}}});
    const StageLayout layout = layout_nodes(5, kArea, 16);
    int label_count = 0;
    for (sim::Time at = ms(100); at < ms(420); at += ms(3)) {
        View view = render_tests::view();
        const Scene scene = stage_scene(run.at(at), view, kArea);
        view.visible.messages = false;
        const Scene without_messages = stage_scene(run.at(at), view, kArea);
        std::vector<Rect> labels;
        for (const Shape& shape : scene.shapes) {
            const auto* text = std::get_if<Text>(&shape);
            const bool is_label = text != nullptr && text->align == Align::Left &&
                                  std::ranges::count(without_messages.shapes, shape) == 0;
            if (is_label) labels.push_back(text_box(*text));
            label_count += is_label ? 1 : 0;
        }
        for (std::size_t i = 0; i < labels.size(); ++i) {
            // Boxes may overlap vertically by two pixels.
            const auto apart = [&](const Rect& a, const Rect& b) {
                return a.right() <= b.x || b.right() <= a.x || a.bottom() <= b.y + 2 || b.bottom() <= a.y + 2;
            };
            for (std::size_t j = 0; j < i; ++j)
                EXPECT_TRUE(apart(labels[i], labels[j]));
            for (const NodeLayout& node_layout : layout.nodes) {
                EXPECT_TRUE(apart(labels[i], node_layout.label)) << at;
                const Point c = labels[i].center();
                EXPECT_GT(distance(c, node_layout.center), 0.9F * layout.body_radius()) << at;
            }
        }
    }
    EXPECT_GT(label_count, 0);
}

// Text below the name of a node would be read as a statement about that node.
TEST(Message, label_far_from_its_message_is_not_next_to_another_node) {
    const auto distance_to = [](const Rect& box, Point at) {
        return std::hypot(std::max({box.x - at.x, at.x - box.right(), 0.0F}),
                          std::max({box.y - at.y, at.y - box.bottom(), 0.0F}));
    };
    int label_count = 0;
    for (const Rect& area : {Rect{0, 0, 360, 365}, Rect{0, 0, 393, 375}, Rect{0, 0, 412, 440}}) {
        View view = render_tests::view();
        view.font_size = area.width / 31;
        const StageLayout layout = layout_nodes(5, area, view.font_size);
        for (sim::Time at = 150; at < 190; at += 2) {
            for (raft::NodeId leader = 0; leader < 5; ++leader) {
                history::Run run(render_tests::config(5), {{ms(100), sim::FireTimer{leader}},
                                                           {ms(140), sim::Request{1, leader, {raft::Op::Set, 5}}}});
                const sim::World& world = run.at(ms(at));
                view.highlighted.clear();
                for (const sim::InFlight* message : world.network.in_flight())
                    view.highlighted.emplace_back(Target(MessageTarget{message->id}));
                const Scene scene = stage_scene(world, view, area);
                for (const Shape& shape : scene.shapes) {
                    const auto* text = std::get_if<Text>(&shape);
                    // Only the labels of the followers' acknowledgements are checked.
                    if (text == nullptr || !text->text.starts_with("stored")) continue;
                    const Rect box = text_box(*text);
                    const HitArea* nearest = nullptr;
                    for (const HitArea& hit : scene.hits) {
                        if (!std::holds_alternative<MessageTarget>(hit.target)) continue;
                        if (nearest == nullptr || distance_to(box, hit.a) < distance_to(box, nearest->a))
                            nearest = &hit;
                    }
                    ASSERT_NE(nearest, nullptr);
                    ++label_count;
                    const float gap = distance_to(box, nearest->a) - nearest->radius;
                    if (gap < 2 * layout.em) continue;
                    const auto in_flight = world.network.in_flight();
                    const auto message = std::ranges::find_if(in_flight, [&](const sim::InFlight* candidate) {
                        return Target(MessageTarget{candidate->id}) == nearest->target;
                    });
                    for (raft::NodeId node = 0; node < 5; ++node) {
                        if (node == (*message)->message.from || node == (*message)->message.to) continue;
                        EXPECT_FALSE(overlap(grown(box, 0.8F * gap), layout.nodes[node].label))
                            << area.width << " wide, " << at << " ms, leader " << raft::name_of(leader) << ", at "
                            << raft::name_of(node);
                    }
                }
            }
        }
    }
    EXPECT_GT(label_count, 20);
}

} // namespace
} // namespace render
