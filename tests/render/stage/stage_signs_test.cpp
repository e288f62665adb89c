// Small signs of the stage: a disk that is writing, votes, and the number of a request that is sent again.

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <string>
#include <vector>

#include "raft/sim/writes.h"
#include "render/pen.h"
#include "render/stage_layout.h"
#include "render/text_measure.h"
#include "tests/picture/scene_checks.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::ms;

constexpr Rect kArea{0, 0, 1130, 690};

// Drums of disks: filled polygons in the colour of a surface.
std::vector<Polygon> drums(const Scene& scene) {
    std::vector<Polygon> found;
    for (const Shape& shape : scene.shapes) {
        const auto* polygon = std::get_if<Polygon>(&shape);
        if (polygon != nullptr && polygon->fill == light_theme().surface) found.push_back(*polygon);
    }
    return found;
}

bool has_text(const Scene& scene, const std::string& wanted) {
    return std::ranges::any_of(scene.shapes, [&](const Shape& shape) {
        const auto* text = std::get_if<Text>(&shape);
        return text != nullptr && text->text == wanted;
    });
}

TEST(DiskSign, is_there_while_a_disk_writes) {
    sim::Config config = render_tests::config(5);
    config.timing.disk = ms(10);
    sim::Run run(config, {{ms(100), sim::FireTimer{2}}, {ms(140), sim::Request{1, 2, {raft::Op::Set, 5}}}});
    const View view = render_tests::view();
    bool seen = false;
    for (sim::Time at = ms(99); at < ms(260); at += ms(3)) {
        const sim::World& world = run.at(at);
        std::size_t writing = 0;
        for (raft::NodeId node = 0; node < 5; ++node)
            writing += sim::write_under_way(world, node) != nullptr ? 1 : 0;
        const Scene scene = stage_scene(world, view, kArea);
        EXPECT_EQ(drums(scene).size(), writing) << at;
        picture_tests::expect_readable(scene, *view.theme);
        seen = seen || writing > 1;
    }
    EXPECT_TRUE(seen);
}

TEST(DiskSign, a_disk_that_takes_no_time_has_none) {
    sim::Run run = render_tests::led_by_c();
    EXPECT_TRUE(drums(stage_scene(run.at(ms(100)), render_tests::view(), kArea)).empty());
}

// In the circle of this node: those of its votes that a candidate has, or does not have yet.
std::vector<Circle> vote_pips(const Scene& scene, const StagePlaces& places, raft::NodeId node) {
    std::vector<Circle> pips;
    for (const Shape& shape : scene.shapes) {
        const auto* circle = std::get_if<Circle>(&shape);
        const bool small = circle != nullptr && circle->radius < 0.3F * places.body();
        if (!small || circle->stroke.color != light_theme().candidate) continue;
        if (distance(circle->center, places.nodes[node].center) <= places.body()) pips.push_back(*circle);
    }
    return pips;
}

// However many nodes vote, each pip is large enough to be seen and lies in the circle, above the value.
TEST(VotePips, can_be_counted_in_every_circle) {
    for (int nodes = 3; nodes <= 9; ++nodes) {
        sim::Run run(render_tests::config(nodes), {{ms(100), sim::FireTimer{1}}});
        for (const bool presenting : {false, true}) {
            View view = render_tests::view();
            view.presenting = presenting;
            const Rect area{0, 0, 1280, 460};
            const StagePlaces places = place_nodes(nodes, area, view.font_size, {}, {view.enlarged, presenting});
            const Scene scene = stage_scene(run.at(ms(101)), view, area);
            const Point center = places.nodes[1].center;
            const std::vector<Circle> pips = vote_pips(scene, places, 1);
            for (const Circle& pip : pips) {
                const Point away = pip.center - center;
                EXPECT_GE(2 * pip.radius, (presenting ? 0.29F : 0.2F) * places.em) << nodes;
                EXPECT_LE(std::hypot(away.x, away.y) + pip.radius, 0.93F * places.body()) << nodes;
                EXPECT_LT(away.y, 0) << nodes;
            }
            EXPECT_EQ(std::ssize(pips), nodes);
        }
    }
}

// Node 1 has the votes of all old members, A B C, and of one new one: of A, D and E.
TEST(VotePips, count_old_and_new_members_each_in_a_row) {
    sim::Config config = render_tests::config(5);
    config.options.first_members = raft::NodeSet::first(3);
    config.options.replicate = raft::Replicate::AtOnce;
    sim::Run run(config, {{ms(100), sim::FireTimer{0}},
                          {ms(150), sim::Request{1, 0, {raft::Op::Set, 5}}},
                          {ms(400), sim::ChangeMembers{{0, 3, 4}, false}},
                          {ms(470), sim::Kill{3}},
                          {ms(470), sim::Kill{4}},
                          {ms(471), sim::FireTimer{1}}});
    const sim::World& world = run.at(ms(504));
    ASSERT_TRUE(world.servers[1].node.configuration.is_joint());
    ASSERT_EQ(world.servers[1].node.votes_granted, raft::NodeSet::first(3));
    const View view = render_tests::view();
    const StagePlaces places = place_nodes(5, kArea, view.font_size, {}, {view.enlarged, false});
    std::map<float, int> granted; // by row
    for (const Circle& pip : vote_pips(stage_scene(world, view, kArea), places, 1))
        granted[pip.center.y] += pip.fill != kNone ? 1 : 0;
    ASSERT_EQ(granted.size(), 2U);
    EXPECT_EQ(granted.begin()->second, 3);
    EXPECT_EQ(granted.rbegin()->second, 1);
}

// Term, value and their names lie apart and clear of the circle's border, however large the circle and the numbers are.
TEST(NodeNumbers, touch_neither_the_border_nor_each_other) {
    for (const std::int64_t value : {0LL, 42LL, 123'456LL, -9'000'000'000'000'000'000LL}) {
        sim::Run run(render_tests::config(5),
                     {{ms(100), sim::FireTimer{2}}, {ms(150), sim::Request{1, 2, {raft::Op::Set, value}}}});
        const sim::World& world = run.at(ms(400));
        ASSERT_EQ(world.servers[2].node.machine.value, value);
        for (const Rect area : {Rect{0, 0, 640, 420}, Rect{0, 0, 904, 400}, Rect{0, 0, 904, 590}, kArea}) {
            for (const char* language : {"en", "zh"}) {
                View view = render_tests::view(language);
                view.still_for = 10;
                const Scene scene = stage_scene(world, view, area);
                const StagePlaces places = place_nodes(5, area, view.font_size, {}, {view.enlarged, false});
                const Point center = places.nodes[2].center;
                std::vector<Rect> boxes;
                for (const Shape& shape : scene.shapes) {
                    const auto* text = std::get_if<Text>(&shape);
                    if (text == nullptr) continue;
                    Rect box = text_box(*text);
                    box.y = text->at.y - kCapHeight * text->size; // the figures, without the room around them
                    box.height = kCapHeight * text->size;
                    if (distance(box.center(), center) > places.body()) continue;
                    for (const Point corner : {Point{box.x, box.y}, Point{box.right(), box.y},
                                               Point{box.x, box.bottom()}, Point{box.right(), box.bottom()}}) {
                        EXPECT_LE(distance(corner, center), 0.95F * places.body())
                            << text->text << ' ' << area.width << " × " << area.height;
                    }
                    boxes.push_back(box);
                }
                EXPECT_GE(boxes.size(), 2U);
                if (value == 123'456 && area == kArea) EXPECT_TRUE(has_text(scene, "123456"));
                for (std::size_t i = 0; i < boxes.size(); ++i) {
                    for (std::size_t j = 0; j < i; ++j) {
                        const bool apart = boxes[i].right() <= boxes[j].x || boxes[j].right() <= boxes[i].x ||
                                           boxes[i].bottom() <= boxes[j].y || boxes[j].bottom() <= boxes[i].y;
                        EXPECT_TRUE(apart) << value << ' ' << area.width << " × " << area.height;
                    }
                }
            }
        }
    }
}

// The dots with which a leader counts who stores an entry.
std::vector<Rect> tally_dots(const Scene& scene) {
    std::vector<Rect> found;
    for (const Shape& shape : scene.shapes) {
        const auto* circle = std::get_if<Circle>(&shape);
        const bool full = circle != nullptr && circle->fill == light_theme().leader && circle->stroke.width > 0;
        const bool empty = circle != nullptr && circle->fill == kNone && !circle->hatched &&
                           circle->stroke.color == light_theme().muted_text;
        if (full || empty) found.push_back(grown({circle->center.x, circle->center.y, 0, 0}, circle->radius));
    }
    return found;
}

TEST(Tally, lies_below_its_entry_and_on_no_words) {
    sim::Run run(render_tests::config(5),
                 {{ms(100), sim::FireTimer{2}}, {ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}}});
    const auto apart = [](const Rect& a, const Rect& b) {
        return a.bottom() <= b.y || b.bottom() <= a.y || a.right() <= b.x || b.right() <= a.x;
    };
    for (const bool presenting : {false, true}) {
        View view = render_tests::view();
        view.presenting = presenting;
        std::size_t seen = 0;
        for (int at = 150; at < 300; at += 10) {
            const Scene scene = stage_scene(run.at(ms(at)), view, kArea);
            for (const Rect& tally : tally_dots(scene)) {
                ++seen;
                EXPECT_GE(tally.height, 0.8F * view.font_size) << "it can be counted from a distance";
                for (const HitArea& area : scene.hits) {
                    if (!std::holds_alternative<EntryTarget>(area.target)) continue;
                    EXPECT_TRUE(apart(tally, *area.rect));
                    if (std::get<EntryTarget>(area.target).node == 2) {
                        EXPECT_GT(tally.y, area.rect->bottom());
                    }
                }
                for (const Shape& shape : scene.shapes) {
                    const auto* text = std::get_if<Text>(&shape);
                    if (text == nullptr) continue;
                    EXPECT_TRUE(apart(tally, text_box(*text))) << text->text;
                }
            }
        }
        EXPECT_GT(seen, 0U);
    }
}

TEST(Tally, counts_old_and_new_members_each_in_a_row) {
    sim::Run run = render_tests::led_by_c({{ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}},
                                           {ms(400), sim::ChangeMembers{raft::NodeSet::first(3), false}},
                                           {ms(401), sim::Request{1, 2, {raft::Op::Set, 6}}}});
    for (const bool presenting : {false, true}) {
        View view = render_tests::view();
        view.presenting = presenting;
        const Scene scene = stage_scene(run.at(ms(400)), view, kArea);
        EXPECT_TRUE(has_text(scene, "1 of 5 old"));
        EXPECT_TRUE(has_text(scene, "1 of 3 new"));
        EXPECT_EQ(tally_dots(scene).size(), 5U + 3U);
        picture_tests::expect_readable(scene, *view.theme);
        const Scene later = stage_scene(run.at(ms(411)), view, kArea);
        EXPECT_EQ(tally_dots(later).size(), 5U + 3U) << "though there is another entry to be committed";
    }
}

TEST(Role, without_a_vote_is_dotted_and_outside_the_cluster_has_no_ring) {
    sim::Config config = render_tests::config(5);
    config.options.first_members = raft::NodeSet::first(3);
    sim::Run run(config, {{ms(100), sim::FireTimer{0}}, {ms(400), sim::ChangeMembers{raft::NodeSet::first(4)}}});
    const Scene scene = stage_scene(run.at(ms(401)), render_tests::view(), kArea);
    const Theme& theme = light_theme();
    int dotted = 0;
    int rings = 0;
    for (const Shape& shape : scene.shapes) {
        const auto* circle = std::get_if<Circle>(&shape);
        if (circle == nullptr) continue;
        dotted += circle->stroke.color == theme.follower && circle->stroke.dash > 0 ? 1 : 0;
        rings += circle->stroke.color == theme.ring_track ? 1 : 0;
    }
    EXPECT_TRUE(has_text(scene, "Learner"));
    EXPECT_TRUE(has_text(scene, "Not a member"));
    EXPECT_EQ(dotted, 2);
    EXPECT_EQ(rings, 4);
}

TEST(Role, of_a_leader_that_hands_over_says_so) {
    sim::Run run = render_tests::led_by_c({{ms(400), sim::HandOver{1}}});
    EXPECT_FALSE(has_text(stage_scene(run.at(ms(399)), render_tests::view(), kArea), "Hands over"));
    EXPECT_TRUE(has_text(stage_scene(run.at(ms(400)), render_tests::view(), kArea), "Hands over"));
}

// As long as one node at most may take a request, its number tells nothing.
TEST(RequestNumber, is_told_once_a_client_asks_again) {
    sim::Run run = render_tests::led_by_c({{ms(150), sim::Request{1, 2, {raft::Op::Add, 5}}},
                                           {ms(400), sim::Kill{2}},
                                           {ms(405), sim::Request{1, 2, {raft::Op::Add, 7}}},
                                           {ms(500), sim::Retry{1}}});
    const View view = render_tests::view();
    EXPECT_TRUE(has_text(stage_scene(run.at(ms(155)), view, kArea), "ADD 5 → C"));
    EXPECT_TRUE(has_text(stage_scene(run.at(ms(410)), view, kArea), "ADD 7 → C"));
    const Scene again = stage_scene(run.at(ms(506)), view, kArea);
    EXPECT_TRUE(has_text(again, "ADD 7 #2 → C"));
    EXPECT_TRUE(has_text(again, "ADD 7 #2")) << "beside the request under way";
    picture_tests::expect_readable(again, *view.theme);
}

} // namespace
} // namespace render
