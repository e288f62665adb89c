#include "render/timeline/timeline_scene.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "render/scene/scene.h"
#include "render/scene/text_layout.h"
#include "render/scene/theme.h"
#include "render/timeline/lanes.h"
#include "render/timeline/marks.h"
#include "tests/render/catalogs.h"
#include "tests/render/scene_contents.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::has_text;
using render_tests::ms;

constexpr Rect kTimelineArea{0, 0, 1600, 255};

Scene timeline_between(history::Run& run, sim::Time from, sim::Time to, sim::Time now, Rect area = kTimelineArea) {
    run.at(now);
    return timeline_scene(timeline_of(run.history(0), from, to), render_tests::view(), area, from, to, now);
}

template <class Kind>
std::size_t count(const Scene& scene) {
    return static_cast<std::size_t>(std::count_if(scene.shapes.begin(), scene.shapes.end(), [](const Shape& shape) {
        return std::holds_alternative<Kind>(shape);
    }));
}

// Labels use both sides of their marks and both rows before one is omitted, and no line touches a label.
TEST(TimelineScene, marks_close_together_all_get_labels) {
    for (sim::Time spacing = ms(1); spacing < ms(60); spacing += ms(3)) {
        history::Run run =
            render_tests::with_leader_c({{ms(600), sim::Loss{30, {}, {}}},
                                         {ms(600) + spacing, sim::Request{1, 2, {raft::Op::Set, 5}}},
                                         {ms(600) + 2 * spacing, sim::Request{2, 2, {raft::Op::Set, 3}}}});
        const Scene scene = timeline_between(run, 0, ms(2000), ms(2000));
        std::vector<Rect> label_rects;
        for (const char* name : {"loss 30%", "SET 5", "SET 3"}) {
            const auto found = std::ranges::find_if(scene.shapes, [&](const Shape& shape) {
                const auto* text = std::get_if<Text>(&shape);
                return text != nullptr && text->text == name;
            });
            std::string all_texts;
            for (const Shape& shape : scene.shapes) {
                if (const auto* text = std::get_if<Text>(&shape)) all_texts += text->text + " | ";
            }
            ASSERT_NE(found, scene.shapes.end()) << name << " at " << spacing << " is not among " << all_texts;
            label_rects.push_back(text_box(std::get<Text>(*found)));
        }
        for (const Shape& shape : scene.shapes) {
            const auto* line = std::get_if<Line>(&shape);
            if (line == nullptr || line->from.x != line->to.x) continue;
            for (const Rect& box : label_rects) {
                const bool beside = line->from.x > box.right() - 1 && line->from.x < box.right() + 4;
                EXPECT_FALSE(beside && line->from.y < box.y + 0.5F * box.height)
                    << "a line touches a label at " << spacing;
            }
        }
    }
}

TEST(TimelineScene, label_touches_the_line_of_its_mark) {
    for (sim::Time spacing = ms(5); spacing < ms(120); spacing += ms(10)) {
        history::Run run =
            render_tests::with_leader_c({{ms(900), sim::Request{1, 2, {raft::Op::Set, 5}}},
                                         {ms(900) + spacing, sim::Loss{30, {}, {}}},
                                         {ms(900) + 2 * spacing, sim::Request{2, 2, {raft::Op::Set, 3}}}});
        const Rect area{0, 0, 1280, 150}; // for one row of labels
        const Rect lanes = lanes_area(area, render_tests::view().font_size);
        const std::pair<const char*, sim::Time> marks[]{
            {"SET 5", ms(900)}, {"loss 30%", ms(900) + spacing}, {"SET 3", ms(900) + 2 * spacing}};
        int label_count = 0;
        for (const Shape& shape : timeline_between(run, 0, ms(2000), ms(2000), area).shapes) {
            const auto* text = std::get_if<Text>(&shape);
            if (text == nullptr || text->at.y > area.height / 2) continue;
            for (const auto& [name, at] : marks) {
                if (!text->text.starts_with(name)) continue;
                ++label_count;
                const float x = lanes.x + lanes.width * static_cast<float>(at) / static_cast<float>(ms(2000));
                const Rect box = text_box(*text);
                EXPECT_LT(std::min(std::abs(box.x - x), std::abs(box.right() - x)), 0.5F * text->size)
                    << name << " at " << spacing;
            }
        }
        EXPECT_GE(label_count, 2) << spacing;
    }
}

TEST(TimelineScene, timers_that_expire_together_begin_one_term) {
    sim::Config config = render_tests::config(5);
    config.timing.election = {ms(150), ms(150)};
    history::Run run(config);
    const Scene scene = timeline_between(run, 0, ms(290), ms(290));
    EXPECT_EQ(std::ranges::count_if(scene.shapes,
                                    [](const Shape& shape) {
                                        const auto* text = std::get_if<Text>(&shape);
                                        return text != nullptr && text->text == "term 1";
                                    }),
              1);
}

// During playback the playhead is near the right edge, where a long label does not fit beside its mark.
TEST(TimelineScene, input_at_the_right_edge_is_labeled) {
    for (sim::Time at = ms(900); at < ms(1000); at += ms(7)) {
        history::Run run = render_tests::with_leader_c({{at, sim::Partition{{0, 0, 1, 1, 1}}}});
        EXPECT_TRUE(has_text(timeline_between(run, 0, ms(1000), ms(1000)), "partition A B | C D E")) << at;
    }
}

TEST(TimelineScene, time_at_inverts_the_time_axis) {
    const Rect lanes = lanes_area(kTimelineArea, 16);
    const sim::Time from = ms(200);
    const sim::Time to = ms(1200);
    EXPECT_EQ(time_at(lanes.x, kTimelineArea, 16, from, to), from);
    EXPECT_EQ(time_at(lanes.right(), kTimelineArea, 16, from, to), to);
    for (sim::Time at = from; at <= to; at += ms(50)) {
        const float x = lanes.x + static_cast<float>(at - from) / static_cast<float>(to - from) * lanes.width;
        EXPECT_NEAR(static_cast<double>(time_at(x, kTimelineArea, 16, from, to)), static_cast<double>(at), 200);
    }
}

// C stops just after the visible range begins, so its previous role is too brief to be seen.
TEST(TimelineScene, band_ignores_a_role_that_ends_at_the_start_of_the_range) {
    history::Run run = render_tests::with_leader_c({{ms(1000), sim::Kill{2}}});
    const Scene scene = timeline_between(run, ms(1000) - 1, ms(2000), ms(2000));
    const Rect lanes = lanes_area(kTimelineArea, 16);
    const auto is_band_of_leader = [&](const Shape& shape) {
        const auto* box = std::get_if<Box>(&shape);
        return box != nullptr && box->fill == light_theme().leader && box->rect.x < lanes.x + 2;
    };
    EXPECT_EQ(std::ranges::count_if(scene.shapes, is_band_of_leader), 0);
}

TEST(TimelineScene, time_at_is_clamped_to_the_visible_range) {
    EXPECT_EQ(time_at(-50, kTimelineArea, 16, ms(200), ms(900)), ms(200));
    EXPECT_EQ(time_at(5000, kTimelineArea, 16, ms(200), ms(900)), ms(900));
}

TEST(TimelineScene, ticks_are_round_and_not_too_many) {
    EXPECT_EQ(round_ticks(sim::kSecond, 1500, 90).step, 100'000);
    EXPECT_EQ(round_ticks(sim::kSecond, 1500, 90).decimals, 1);
    EXPECT_EQ(round_ticks(ms(3), 1500, 90).step, 200);
    EXPECT_EQ(round_ticks(3600 * sim::kSecond, 1500, 90).decimals, 0);
}

TEST(TimelineScene, marks_have_labels) {
    history::Run run = render_tests::partitioned();
    const Scene scene = timeline_between(run, 0, ms(700), ms(600));
    EXPECT_TRUE(has_text(scene, "partition A B | C D E"));
    EXPECT_TRUE(has_text(scene, "term 1"));
    EXPECT_TRUE(has_text(scene, "SET 5"));
}

TEST(TimelineScene, simultaneous_inputs_share_a_label_with_a_count) {
    history::Run run = render_tests::with_leader_c(
        {{ms(600), sim::Kill{2}}, {ms(600), sim::Kill{0}, true}, {ms(600), sim::Heal{}}, {ms(600), sim::Pause{1}}});
    const Scene scene = timeline_between(run, 0, ms(1000), ms(1000));
    EXPECT_TRUE(has_text(scene, "A C go down (+1)")) << "healing an intact network does not count";
    EXPECT_FALSE(has_text(scene, "A crashes"));
}

// Not every input is a fault.
TEST(TimelineScene, timing_change_is_not_colored_as_a_fault) {
    sim::Timing timing;
    timing.heartbeat = ms(70);
    history::Run run = render_tests::with_leader_c({{ms(600), sim::SetTiming{timing}}});
    const Scene scene = timeline_between(run, 0, ms(1000), ms(1000));
    const auto found = std::ranges::find_if(scene.shapes, [&](const Shape& shape) {
        const auto* text = std::get_if<Text>(&shape);
        return text != nullptr && text->text.find("70 ms") != std::string::npos;
    });
    ASSERT_NE(found, scene.shapes.end());
    EXPECT_EQ(std::get<Text>(*found).color, light_theme().muted_text);
}

TEST(TimelineScene, clicking_a_mark_targets_its_time) {
    history::Run run = render_tests::partitioned();
    const Scene scene = timeline_between(run, 0, ms(1000), ms(900));
    const Rect lanes = lanes_area(kTimelineArea, 16);
    EXPECT_EQ(hit_test(scene, {lanes.x + 0.3F * lanes.width, lanes.y + 3}), Target(TimeTarget{ms(300)}));
}

TEST(TimelineScene, nothing_reaches_beyond_the_lanes) {
    history::Run run = render_tests::partitioned();
    const Rect lanes = lanes_area(kTimelineArea, 16);
    const Scene scene = timeline_between(run, ms(120), ms(420), ms(405));
    for (const Shape& shape : scene.shapes) {
        if (const auto* line = std::get_if<Line>(&shape)) {
            EXPECT_GE(std::min(line->from.x, line->to.x), lanes.x - 5);
            EXPECT_LE(std::max(line->from.x, line->to.x), lanes.right() + 5);
        }
        if (const auto* box = std::get_if<Box>(&shape)) {
            EXPECT_GE(box->rect.x, lanes.x - 1);
            EXPECT_LE(box->rect.right(), lanes.right() + 1);
        }
    }
}

// Two runs share a past; then one has few events and the other very many.
TEST(TimelineScene, common_past_looks_the_same_in_every_branch) {
    std::vector<sim::TimedInput> busy;
    for (int i = 0; i < 60; ++i) {
        busy.push_back({ms(1000 + 10 * i), sim::Request{static_cast<raft::ClientId>(i + 1), 2, {raft::Op::Get, 0}}});
        if (i % 20 == 0) busy.push_back({ms(1001 + 10 * i), sim::FireTimer{static_cast<raft::NodeId>(i / 20)}});
    }
    history::Run quiet_run =
        render_tests::with_leader_c({busy[0], busy[2]}); // both need request rows, for the same layout
    history::Run busy_run = render_tests::with_leader_c(busy);
    const auto past_shapes = [](const Scene& scene, sim::Time from, sim::Time to) {
        const Rect lanes = lanes_area(kTimelineArea, 16);
        const float end = lanes.x + lanes.width * static_cast<float>(ms(990) - from) / static_cast<float>(to - from);
        std::vector<Shape> shapes;
        for (const Shape& shape : scene.shapes) {
            const auto* line = std::get_if<Line>(&shape);
            const auto* polygon = std::get_if<Polygon>(&shape);
            // In a long range the labels of the past reach into the future, and share their rows with its labels.
            if (line != nullptr && line->from.x == line->to.x && to > ms(5000)) continue;
            if ((line != nullptr && std::max(line->from.x, line->to.x) < end) ||
                (polygon != nullptr && polygon->points.front().x < end))
                shapes.push_back(shape);
        }
        return shapes;
    };
    for (const sim::Time from : {sim::Time{0}, ms(500), ms(800)}) {
        for (const sim::Time to : {ms(1200), ms(1700), ms(3000), ms(9000)}) {
            const auto quiet = past_shapes(timeline_between(quiet_run, from, to, to), from, to);
            if (to < ms(2000)) {
                EXPECT_GT(quiet.size(), 10U);
            }
            EXPECT_TRUE(past_shapes(timeline_between(busy_run, from, to, to), from, to) == quiet) << from << ' ' << to;
        }
    }
}

TEST(TimelineScene, loss_at_a_stopped_node_is_visible_on_its_lane) {
    history::Run run = render_tests::with_leader_c({{ms(240), sim::Kill{0}}});
    const Scene scene = timeline_between(run, ms(200), ms(700), ms(700));
    const auto row = std::ranges::find(scene.hits, Target(NodeTarget{0}), &HitArea::target);
    ASSERT_NE(row, scene.hits.end());
    const float lane_y = row->rect->center().y;
    int strokes = 0;
    bool covered = false;
    for (const Shape& shape : scene.shapes) {
        const auto* line = std::get_if<Line>(&shape);
        const auto* box = std::get_if<Box>(&shape);
        if (line != nullptr && line->stroke.color == light_theme().trouble &&
            std::abs((line->from.y + line->to.y) / 2 - lane_y) < 0.5F && std::abs(line->to.x - line->from.x) > 1)
            ++strokes;
        // The lane's band must be painted before the crosses.
        covered = covered || (strokes > 0 && box != nullptr && std::abs(box->rect.center().y - lane_y) < 0.5F);
    }
    EXPECT_GE(strokes, 2 * 8) << "a cross for each heartbeat";
    EXPECT_FALSE(covered);
}

// The slanted lines of a scene, which are the message arrows.
std::vector<Line> arrows_of(const Scene& scene) {
    std::vector<Line> arrows;
    for (const Shape& shape : scene.shapes) {
        const auto* line = std::get_if<Line>(&shape);
        if (line != nullptr && line->from.x != line->to.x && line->from.y != line->to.y) arrows.push_back(*line);
    }
    return arrows;
}

// The ticks of rounds and the band into which they merge. Role bands also have the leader's colour, but are opaque and
// wide.
std::vector<Box> rounds_of(const Scene& scene) {
    std::vector<Box> rounds;
    for (const Shape& shape : scene.shapes) {
        const auto* box = std::get_if<Box>(&shape);
        if (box == nullptr || faded(box->fill, 1).g != light_theme().leader.g) continue;
        if (box->fill.a < 255 || box->rect.width < 3) rounds.push_back(*box);
    }
    return rounds;
}

TEST(TimelineScene, replies_are_arrows_if_their_requests_are) {
    history::Run run = render_tests::with_leader_c();
    for (const sim::Time to : {ms(600), ms(1500), ms(2100), ms(4000), ms(9000), ms(20'000), ms(60'000)}) {
        const std::vector<Line> arrows = arrows_of(timeline_between(run, ms(200), to, to));
        const auto replies = std::ranges::count_if(arrows, [](const Line& line) { return line.stroke.dash > 0; });
        const auto requests = static_cast<std::ptrdiff_t>(arrows.size()) - replies;
        EXPECT_NEAR(static_cast<double>(replies), static_cast<double>(requests), 4) << to;
        EXPECT_EQ(requests > 0, to <= ms(2100)) << to;
    }
}

TEST(TimelineScene, round_whose_arrows_do_not_fit_is_a_tick) {
    history::Run run = render_tests::with_leader_c();
    EXPECT_EQ(rounds_of(timeline_between(run, ms(200), ms(1200), ms(1200))).size(), 0U);
    const auto ticks = static_cast<double>(rounds_of(timeline_between(run, ms(200), ms(6200), ms(6200))).size());
    EXPECT_NEAR(ticks, 6000.0 / 50, 1);
    const std::vector<Box> band = rounds_of(timeline_between(run, ms(200), ms(60'200), ms(60'200)));
    ASSERT_FALSE(band.empty());
    EXPECT_LT(band.size(), 5U) << "constant traffic is one band";
}

TEST(TimelineScene, entries_differ_from_heartbeats_at_every_zoom) {
    std::vector<sim::TimedInput> requests;
    for (sim::Time at = ms(400); at < ms(60'000); at += ms(500))
        requests.push_back({at, sim::Request{1, 2, {raft::Op::Add, 1}}});
    history::Run quiet = render_tests::with_leader_c();
    history::Run busy = render_tests::with_leader_c(requests);
    const auto styles = [](const Scene& scene) {
        std::set<std::tuple<float, int>> found; // an arrow's width, or a band's opacity
        for (const Line& line : arrows_of(scene)) {
            if (line.stroke.color.g == light_theme().leader.g) found.emplace(line.stroke.width, 0);
        }
        for (const Box& box : rounds_of(scene))
            found.emplace(0, box.fill.a);
        return found;
    };
    for (const sim::Time to : {ms(1200), ms(6000), ms(60'000)}) {
        const auto heartbeats = styles(timeline_between(quiet, ms(200), to, to));
        const auto both = styles(timeline_between(busy, ms(200), to, to));
        EXPECT_GT(both.size(), heartbeats.size()) << to;
    }
}

// This holds for any number of inputs and at any zoom.
TEST(TimelineScene, each_input_has_a_mark_or_is_counted_by_one) {
    std::vector<sim::TimedInput> inputs;
    std::size_t input_count = 1; // the timeout that makes C the leader
    for (sim::Time at = ms(1000); at < ms(300'000); at += ms(2000), input_count += 2) {
        const auto node = static_cast<raft::NodeId>(at / ms(2000) % 2);
        inputs.push_back({at, sim::Kill{node}});
        inputs.push_back({at + ms(900), sim::Restart{node}});
    }
    history::Run run = render_tests::with_leader_c(inputs);
    const Scene scene = timeline_between(run, 0, ms(300'000), ms(300'000));
    std::size_t counted = 0;
    for (const Shape& shape : scene.shapes) {
        const auto* text = std::get_if<Text>(&shape);
        if (text == nullptr || text->at.y < lanes_area(kTimelineArea, 16).y || text->text.size() < 2) continue;
        const std::size_t plus = text->text.rfind(" (+");
        counted += 1 + (plus == std::string::npos ? 0 : std::stoul(text->text.substr(plus + 3)));
    }
    EXPECT_EQ(counted, input_count + 1) << "and the term that C leads";
}

TEST(TimelineScene, fault_labels_have_priority_over_other_marks) {
    std::vector<sim::TimedInput> inputs{{ms(30'000), sim::Kill{0}}};
    for (sim::Time at = ms(1000); at < ms(60'000); at += ms(100))
        inputs.push_back({at, sim::Request{1, 2, {raft::Op::Add, 1}}});
    history::Run run = render_tests::with_leader_c(inputs);
    const Scene scene = timeline_between(run, 0, ms(60'000), ms(60'000));
    EXPECT_TRUE(std::ranges::any_of(scene.shapes, [](const Shape& shape) {
        const auto* text = std::get_if<Text>(&shape);
        return text != nullptr && text->text.starts_with("A crashes");
    }));
}

// The visible range scrolls during playback. The number of crosses in a fixed time range must not change with it.
TEST(TimelineScene, loss_crosses_are_stable_while_scrolling) {
    std::vector<sim::TimedInput> inputs;
    sim::Partition partition;
    partition.group = {0, 0, 1, 1, 1};
    for (sim::Time at = ms(700); at < ms(20'000); at += ms(170))
        inputs.push_back({at, sim::Request{1, 2, {raft::Op::Add, 1}}});
    inputs.push_back({ms(3000), partition});
    history::Run run = render_tests::with_leader_c(inputs);
    const Rect lanes = lanes_area(kTimelineArea, 16);
    const auto crosses_at = [&](sim::Time from) {
        const Scene scene = timeline_scene(render_tests::timeline_of(run, from, from + ms(6000)), render_tests::view(),
                                           kTimelineArea, from, from + ms(6000), from + ms(6000));
        std::set<std::int64_t> cross_times;
        for (const Shape& shape : scene.shapes) {
            const auto* line = std::get_if<Line>(&shape);
            if (line == nullptr || line->stroke.color != light_theme().trouble || line->stroke.dash > 0) continue;
            const float x = (line->from.x + line->to.x) / 2;
            const double at = static_cast<double>(from) + static_cast<double>((x - lanes.x) / lanes.width) * 6e6;
            if (at > 7.2e6 && at < 9.8e6) cross_times.insert(std::llround(at / 4000)); // 1 pixel is 3906 µs
        }
        return cross_times.size();
    };
    const std::size_t before = crosses_at(ms(4000));
    EXPECT_GT(before, 10U);
    for (sim::Time from = ms(4000); from < ms(7000); from += ms(16))
        EXPECT_NEAR(static_cast<double>(crosses_at(from)), static_cast<double>(before), 2) << from;
}

TEST(TimelineScene, shape_count_is_bounded_for_an_hour_long_run) {
    std::vector<sim::TimedInput> inputs;
    for (sim::Time at = ms(1000); at < 3600 * sim::kSecond; at += ms(5000)) {
        const auto node = static_cast<raft::NodeId>(at / ms(5000) % 5);
        inputs.push_back({at, sim::Kill{node}});
        inputs.push_back({at + ms(2000), sim::Restart{node}});
    }
    history::Run run = render_tests::with_leader_c(inputs);
    for (const sim::Time to : {ms(60'000), ms(600'000), ms(3'600'000)})
        EXPECT_LT(timeline_between(run, 0, to, to).shapes.size(), 9000U) << to;
}

TEST(TimelineScene, small_area_keeps_lanes_apart) {
    history::Run run = render_tests::partitioned();
    const Rect area{0, 0, 500, 70};
    const Scene scene = timeline_between(run, 0, ms(700), ms(600), area);
    for (const Shape& shape : scene.shapes) {
        if (const auto* box = std::get_if<Box>(&shape)) {
            EXPECT_LE(box->rect.bottom(), area.bottom());
        }
        if (const auto* text = std::get_if<Text>(&shape)) {
            EXPECT_LE(text->at.y, area.bottom());
        }
    }
    EXPECT_TRUE(has_text(scene, "E"));
}

} // namespace
} // namespace render
