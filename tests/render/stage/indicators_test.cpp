// Tests small indicators on the stage: the disk icon, votes, tallies, roles, and the number of a retried request.

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <string>
#include <vector>

#include "raft/sim/world.h"
#include "render/scene/draw.h"
#include "render/scene/text_layout.h"
#include "render/stage/stage_scene.h"
#include "tests/picture/scene_checks.h"
#include "tests/render/scene_contents.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::has_text;
using render_tests::kArea;
using render_tests::ms;

// Returns the cylinders of disk icons, which are polygons filled with the surface colour.
std::vector<Polygon> disk_cylinders(const Scene& scene) {
    std::vector<Polygon> found;
    for (const Shape& shape : scene.shapes) {
        const auto* polygon = std::get_if<Polygon>(&shape);
        if (polygon != nullptr && polygon->fill == light_theme().surface) found.push_back(*polygon);
    }
    return found;
}

TEST(DiskIcon, is_drawn_while_a_disk_writes) {
    sim::Config config = render_tests::config(5);
    config.timing.disk = ms(10);
    history::Run run(config, {{ms(100), sim::FireTimer{2}}, {ms(140), sim::Request{1, 2, {raft::Op::Set, 5}}}});
    const View view = render_tests::view();
    bool saw_concurrent_writes = false;
    for (sim::Time at = ms(99); at < ms(260); at += ms(3)) {
        const sim::World& world = run.at(at);
        std::size_t writing_count = 0;
        for (raft::NodeId node = 0; node < 5; ++node)
            writing_count += sim::write_in_progress(world, node) != nullptr ? 1 : 0;
        const Scene scene = stage_scene(world, view, kArea);
        EXPECT_EQ(disk_cylinders(scene).size(), writing_count) << at;
        picture_tests::expect_readable(scene, *view.theme);
        saw_concurrent_writes = saw_concurrent_writes || writing_count > 1;
    }
    EXPECT_TRUE(saw_concurrent_writes);
}

TEST(DiskIcon, is_not_drawn_for_an_instant_disk) {
    history::Run run = render_tests::with_leader_c();
    EXPECT_TRUE(disk_cylinders(stage_scene(run.at(ms(100)), render_tests::view(), kArea)).empty());
}

// Returns the pips in the circle of a candidate, for both granted and missing votes.
std::vector<Circle> vote_pips(const Scene& scene, const StageLayout& layout, raft::NodeId node) {
    std::vector<Circle> pips;
    for (const Shape& shape : scene.shapes) {
        const auto* circle = std::get_if<Circle>(&shape);
        const bool small = circle != nullptr && circle->radius < 0.3F * layout.body_radius();
        if (!small || circle->stroke.color != light_theme().candidate) continue;
        if (distance(circle->center, layout.nodes[node].center) <= layout.body_radius()) pips.push_back(*circle);
    }
    return pips;
}

// However many nodes vote, each pip is large enough to be seen and lies in the lower half of the circle. Otherwise the
// count is written.
TEST(VotePips, can_be_counted_in_every_circle) {
    for (int nodes = 3; nodes <= 9; ++nodes) {
        history::Run run(render_tests::config(nodes), {{ms(100), sim::FireTimer{1}}});
        for (const bool presenting : {false, true}) {
            View view = render_tests::view();
            view.presenting = presenting;
            const Rect area{0, 0, 1280, 460};
            const StageLayout layout = layout_nodes(nodes, area, view.font_size, {}, presenting);
            const Scene scene = stage_scene(run.at(ms(101)), view, area);
            const Point center = layout.nodes[1].center;
            const std::vector<Circle> pips = vote_pips(scene, layout, 1);
            for (const Circle& pip : pips) {
                const Point offset = pip.center - center;
                EXPECT_GE(2 * pip.radius, 0.35F * layout.em) << nodes;
                EXPECT_LE(std::hypot(offset.x, offset.y) + pip.radius, layout.outer_radius()) << nodes;
                EXPECT_GT(offset.y, 0) << nodes;
            }
            EXPECT_TRUE(std::ssize(pips) == nodes || has_text(scene, "1/" + std::to_string(nodes))) << nodes;
        }
    }
}

// Node B has the votes of all old members (A, B, C), but of only one of the new members (A, D, E).
TEST(VotePips, show_old_and_new_members_in_separate_rows) {
    sim::Config config = render_tests::config(5);
    config.options.initial_members = raft::NodeSet::first(3);
    config.options.replicate = raft::Replicate::AtOnce;
    history::Run run(config, {{ms(100), sim::FireTimer{0}},
                              {ms(150), sim::Request{1, 0, {raft::Op::Set, 5}}},
                              {ms(400), sim::ChangeMembers{{0, 3, 4}, false}},
                              {ms(470), sim::Kill{3}},
                              {ms(470), sim::Kill{4}},
                              {ms(471), sim::FireTimer{1}}});
    const sim::World& world = run.at(ms(504));
    ASSERT_TRUE(world.servers[1].node.configuration.is_joint());
    ASSERT_EQ(world.servers[1].node.votes_granted, raft::NodeSet::first(3));
    const View view = render_tests::view();
    const StageLayout layout = layout_nodes(5, kArea, view.font_size, {}, false);
    std::map<float, int> granted; // by row
    for (const Circle& pip : vote_pips(stage_scene(world, view, kArea), layout, 1))
        granted[pip.center.y] += pip.fill != kNone ? 1 : 0;
    ASSERT_EQ(granted.size(), 2U);
    EXPECT_EQ(granted.begin()->second, 3);
    EXPECT_EQ(granted.rbegin()->second, 1);
}

// Term, value and their names touch neither each other nor the circle's border, for any size of circle and number.
TEST(NodeNumbers, touch_neither_the_border_nor_each_other) {
    for (const std::int64_t value : {0LL, 42LL, 123'456LL, -9'000'000'000'000'000'000LL}) {
        history::Run run(render_tests::config(5),
                         {{ms(100), sim::FireTimer{2}}, {ms(150), sim::Request{1, 2, {raft::Op::Set, value}}}});
        const sim::World& world = run.at(ms(400));
        ASSERT_EQ(world.servers[2].node.machine.value, value);
        for (const Rect area : {Rect{0, 0, 640, 420}, Rect{0, 0, 904, 400}, Rect{0, 0, 904, 590}, kArea}) {
            for (const char* language : {"en", "zh"}) {
                View view = render_tests::view(language);
                view.seconds_paused = 10;
                const Scene scene = stage_scene(world, view, area);
                const StageLayout layout = layout_nodes(5, area, view.font_size, {}, false);
                const Point center = layout.nodes[2].center;
                std::vector<Rect> boxes;
                for (const Shape& shape : scene.shapes) {
                    const auto* text = std::get_if<Text>(&shape);
                    if (text == nullptr) continue;
                    Rect box = text_box(*text);
                    box.y = text->at.y - kCapHeight * text->size; // the digits, without the line spacing
                    box.height = kCapHeight * text->size;
                    if (distance(box.center(), center) > layout.body_radius()) continue;
                    for (const Point corner : {Point{box.x, box.y}, Point{box.right(), box.y},
                                               Point{box.x, box.bottom()}, Point{box.right(), box.bottom()}}) {
                        EXPECT_LE(distance(corner, center), 0.95F * layout.body_radius())
                            << text->text << ' ' << area.width << " × " << area.height;
                    }
                    boxes.push_back(box);
                }
                EXPECT_GE(boxes.size(), 2U);
                if (value == 123'456 && area == kArea) {
                    EXPECT_TRUE(has_text(scene, "123456"));
                }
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

// Returns the dots that show how many nodes store a leader's entry.
std::vector<Rect> tally_dots(const Scene& scene) {
    std::vector<Rect> found;
    for (const Shape& shape : scene.shapes) {
        const auto* circle = std::get_if<Circle>(&shape);
        const bool full = circle != nullptr && circle->fill == light_theme().leader && circle->stroke.width > 0;
        const bool empty = circle != nullptr && circle->fill == kNone && !circle->hatched &&
                           circle->stroke.color == light_theme().leader;
        if (full || empty) found.push_back(grown({circle->center.x, circle->center.y, 0, 0}, circle->radius));
    }
    return found;
}

TEST(Tally, is_below_its_entry_and_covers_no_text) {
    history::Run run(render_tests::config(5),
                     {{ms(100), sim::FireTimer{2}}, {ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}}});
    const auto apart = [](const Rect& a, const Rect& b) {
        return a.bottom() <= b.y || b.bottom() <= a.y || a.right() <= b.x || b.right() <= a.x;
    };
    for (const bool presenting : {false, true}) {
        View view = render_tests::view();
        view.presenting = presenting;
        std::size_t dot_count = 0;
        for (int at = 150; at < 300; at += 10) {
            const Scene scene = stage_scene(run.at(ms(at)), view, kArea);
            for (const Rect& dot : tally_dots(scene)) {
                ++dot_count;
                EXPECT_GE(dot.height, 0.8F * view.font_size) << "it can be counted from a distance";
                for (const HitArea& area : scene.hits) {
                    if (!std::holds_alternative<EntryTarget>(area.target)) continue;
                    EXPECT_TRUE(apart(dot, *area.rect));
                    if (std::get<EntryTarget>(area.target).node == 2) {
                        EXPECT_GT(dot.y, area.rect->bottom());
                    }
                }
                for (const Shape& shape : scene.shapes) {
                    const auto* text = std::get_if<Text>(&shape);
                    if (text == nullptr) continue;
                    EXPECT_TRUE(apart(dot, text_box(*text))) << text->text;
                }
            }
        }
        EXPECT_GT(dot_count, 0U);
    }
}

TEST(Tally, shows_old_and_new_members_in_separate_rows) {
    history::Run run = render_tests::with_leader_c({{ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}},
                                                    {ms(400), sim::ChangeMembers{raft::NodeSet::first(3), false}},
                                                    {ms(401), sim::Request{1, 2, {raft::Op::Set, 6}}}});
    for (const bool presenting : {false, true}) {
        View view = render_tests::view();
        view.presenting = presenting;
        const Scene scene = stage_scene(run.at(ms(400)), view, kArea);
        EXPECT_TRUE(has_text(scene, presenting ? "1 of 5 old ✓" : "1 of 5 old confirmed"));
        EXPECT_TRUE(has_text(scene, presenting ? "1 of 3 new ✓" : "1 of 3 new confirmed"));
        EXPECT_EQ(tally_dots(scene).size(), 5U + 3U);
        picture_tests::expect_readable(scene, *view.theme);
        const Scene later = stage_scene(run.at(ms(411)), view, kArea);
        EXPECT_EQ(tally_dots(later).size(), 5U + 3U) << "although a second entry is uncommitted";
    }
}

TEST(Role, server_that_is_not_a_member_is_dotted_and_has_no_ring) {
    sim::Config config = render_tests::config(5);
    config.options.initial_members = raft::NodeSet::first(3);
    history::Run run(config, {{ms(100), sim::FireTimer{0}},
                              {ms(300), sim::Loss{100, 3, 0}},
                              {ms(400), sim::ChangeMembers{raft::NodeSet::first(4)}}});
    // D has heard from the leader, which does not hear that D has caught up.
    const Scene scene = stage_scene(run.at(ms(480)), render_tests::view(), kArea);
    const Theme& theme = light_theme();
    int dotted = 0;
    int rings = 0;
    for (const Shape& shape : scene.shapes) {
        rings += std::holds_alternative<Arc>(shape) ? 1 : 0;
        const auto* circle = std::get_if<Circle>(&shape);
        if (circle == nullptr) continue;
        dotted += circle->stroke.color == theme.follower && circle->stroke.dash > 0 ? 1 : 0;
    }
    EXPECT_TRUE(has_text(scene, "Learner"));
    EXPECT_TRUE(has_text(scene, "Not a member"));
    EXPECT_EQ(dotted, 2);
    EXPECT_EQ(rings, 3);
}

TEST(Timer, is_written_out_only_while_it_is_highlighted) {
    history::Run run = render_tests::with_leader_c();
    const auto countdowns = [&](const View& view) {
        return std::ranges::count_if(stage_scene(run.at(ms(300)), view, kArea).shapes, [](const Shape& shape) {
            const auto* text = std::get_if<Text>(&shape);
            return text != nullptr && text->text.ends_with(" ms");
        });
    };
    View view = render_tests::view();
    EXPECT_EQ(countdowns(view), 0);
    view.highlighted = {PartTarget{0, NodePart::Timer}};
    EXPECT_EQ(countdowns(view), 1);
}

TEST(Role, label_shows_a_leadership_transfer) {
    history::Run run = render_tests::with_leader_c({{ms(400), sim::TransferLeadership{1}}});
    EXPECT_FALSE(has_text(stage_scene(run.at(ms(399)), render_tests::view(), kArea), "Transferring"));
    EXPECT_TRUE(has_text(stage_scene(run.at(ms(400)), render_tests::view(), kArea), "Transferring"));
}

// The number is of no interest as long as at most one node can have appended the request.
TEST(RequestNumber, is_shown_once_a_client_retries) {
    history::Run run = render_tests::with_leader_c({{ms(150), sim::Request{1, 2, {raft::Op::Add, 5}}},
                                                    {ms(400), sim::Kill{2}},
                                                    {ms(405), sim::Request{1, 2, {raft::Op::Add, 7}}},
                                                    {ms(500), sim::Retry{1}}});
    const View view = render_tests::view();
    EXPECT_TRUE(has_text(stage_scene(run.at(ms(155)), view, kArea), "ADD 5 → C"));
    EXPECT_TRUE(has_text(stage_scene(run.at(ms(410)), view, kArea), "ADD 7 → C"));
    const Scene retried = stage_scene(run.at(ms(506)), view, kArea);
    EXPECT_TRUE(has_text(retried, "ADD 7 #2 → C"));
    EXPECT_TRUE(has_text(retried, "ADD 7 #2 · retry 1")) << "beside the request in flight";
    picture_tests::expect_readable(retried, *view.theme);
}

} // namespace
} // namespace render
